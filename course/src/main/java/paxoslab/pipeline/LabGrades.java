package paxoslab.pipeline;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.versions.LabOutcome;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;

/**
 * One lab's grades after they were exported, with everything needed to report on them.
 *
 * @param outcome the computed grades, and the decisions on which submitted versions count
 * @param grades the outcome's grades, with each student's id on the learning platform
 * @param files the exported files and folders
 * @param scoreChanges the scores that differ from the previous export
 * @param backups the backup folders with the results that this command replaced, oldest first
 */
public record LabGrades(
    CourseLab lab,
    LabOutcome outcome,
    List<Grade> grades,
    Gradebook book,
    LabWorksheets worksheets,
    Set<ExportFormat> formats,
    List<Path> files,
    List<ScoreChange> scoreChanges,
    List<ResultFolder> backups) {}
