package paxoslab.visualizer.cluster;

import paxoslab.visualizer.drawing.canvas.Point;

/** A line that the user drags across the ring, in pixels of the frame. */
public record DragLine(Point from, Point to) {}
