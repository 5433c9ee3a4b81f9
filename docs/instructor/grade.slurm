#!/bin/sh
# Grades a class in eight shards. Copy this file beside "lab", and run "sbatch grade.slurm" there.
#SBATCH --job-name=paxos-grade
#SBATCH --array=1-8
#SBATCH --cpus-per-task=2
#SBATCH --mem=8G
#SBATCH --time=04:00:00
#SBATCH --output=grade-%a.log
# Two submissions at a time need two processors, and 3.5 GB each at most.
cd "$SLURM_SUBMIT_DIR"
LAB_SECRET_SEED="$(cat secret.txt)" ./lab grade --in submissions --out "parts/$SLURM_ARRAY_TASK_ID" --shard "$SLURM_ARRAY_TASK_ID/8" --jobs 2
