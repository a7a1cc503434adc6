package main

// Defects that the tests of this core switch on, one at a time, to show that they would find them
// (tests/consensus). They exist only in a library that is built for that, by the tag `mutants`.
type mutant int

const (
	earlyTerm                mutant = 1 + iota // heartbeats and their answers leave under a term that is not synced
	earlyCommit                                // a heartbeat tells as committed what its leader's disk does not have
	earlyAppend                                // appends leave while a ready is out, which the caller may not have yet
	entriesAgain                               // entries that are stored come a second time
	candidateWithoutSnapshot                   // campaigns before a snapshot is installed
	longestLog                                 // who is being promoted or removed is sent what is behind that change
	readAnywhere                               // a read or a hand-over is passed on where this replica does not lead
	unsyncedMembers                            // a change of the members counts before the disk knows that it is committed
	earlyOldCommit                             // a heartbeat tells as committed what a first entry commits that is not synced
	earlyFirstEntry                            // who is being removed gets the first entry of a lead before its leader has it
	readRemoved                                // a leader reads although it has applied its own removal
	heirWithoutMembers                         // a lead is taken over before a committed change of the members is applied
	noHearsay                                  // nobody but a leader says that a change of the members is committed
)
