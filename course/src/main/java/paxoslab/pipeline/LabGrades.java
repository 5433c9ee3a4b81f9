package paxoslab.pipeline;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.versions.LabOutcome;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;

/**
 * One lab's grades as they were written.
 *
 * @param results all in its folder, not only this run's
 * @param grades the outcome's, with the students' ids on the platform
 * @param files the exported files and folders
 * @param changed the scores that differ from the previous export
 * @param replaced the folders with the results that this run replaced, oldest first
 */
public record LabGrades(
    CourseLab lab,
    LabOutcome outcome,
    List<GradeResult> results,
    List<Grade> grades,
    Gradebook book,
    Set<ExportFormat> formats,
    List<Path> files,
    List<ScoreChange> changed,
    List<ResultFolder> replaced) {}
