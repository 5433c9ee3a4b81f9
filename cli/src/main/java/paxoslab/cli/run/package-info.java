/**
 * The commands that run one solution and explain its failures, such as {@code test} and {@code
 * replay}.
 *
 * <p>Imports {@code bundle}, {@code child}, {@code cli.common}, {@code cli.explore}, {@code
 * config}, {@code course.rubric}, {@code course.versions}, {@code debug}, {@code diagnose}, {@code
 * explore}, {@code faults}, {@code graded}, {@code history}, {@code host}, {@code host.local},
 * {@code intake}, {@code junit}, {@code lab}, {@code net}, {@code os}, {@code report}, {@code
 * rules}, {@code runner}, {@code solution}, {@code store}, {@code trace}, {@code util.files},
 * {@code wire}.
 */
package paxoslab.cli.run;
