name: Java and Maven
description: Installs a JDK and Maven 3.10, which a runner or container may lack.
inputs:
  java:
    description: The version of the JDK.
    default: "25"
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: ${{ inputs.java }}
        cache: maven
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        curl -fsSLO "https://archive.apache.org/dist/maven/maven-3/$VERSION/binaries/apache-maven-$VERSION-bin.zip"
        unzip -q "apache-maven-$VERSION-bin.zip"
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
