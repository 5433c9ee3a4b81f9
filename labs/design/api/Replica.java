package design.api;

import paxoslab.api.OwnMessages;

/** A server of the store. You declare all messages of its protocol, and their handlers. */
public interface Replica extends OwnMessages {}
