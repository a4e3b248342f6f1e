package chordtest

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// Deprecated: use package searchtest.
//
//go:fix inline
type (
	Flood            = searchtest.Flood
	Gnutella         = searchtest.Gnutella
	Graph            = searchtest.Graph
	Hub              = searchtest.Hub
	Kazaa            = searchtest.Kazaa
	Library          = searchtest.Library
	Napster          = searchtest.Napster
	NodeUnderTest    = searchtest.NodeUnderTest
	Ordinary         = searchtest.Ordinary
	Overlay          = searchtest.Overlay
	PlayedServent    = searchtest.PlayedServent
	Search           = searchtest.Search
	SearchWorld      = searchtest.SearchWorld
	ServentUnderTest = searchtest.ServentUnderTest
	Sharer           = searchtest.Sharer
	Tiers            = searchtest.Tiers
	Transfer         = searchtest.Transfer
	Wire             = searchtest.Wire
)

// Deprecated: use package searchtest.
//
//go:fix inline
const (
	AnswerIsComplete      = searchtest.AnswerIsComplete
	AnswersAreTrue        = searchtest.AnswersAreTrue
	BelongsToOne          = searchtest.BelongsToOne
	FloodCost             = searchtest.FloodCost
	Horizon               = searchtest.Horizon
	KeepsNeighbours       = searchtest.KeepsNeighbours
	NeighboursOfEachOther = searchtest.NeighboursOfEachOther
	NeverBack             = searchtest.NeverBack
	NoStaleEntry          = searchtest.NoStaleEntry
	OnceEach              = searchtest.OnceEach
	OncePerPeriod         = searchtest.OncePerPeriod
	OneQuestion           = searchtest.OneQuestion
	ReversePath           = searchtest.ReversePath
	SilenceIsNoAnswer     = searchtest.SilenceIsNoAnswer
	StraightFromOwner     = searchtest.StraightFromOwner
	SupernodesOnly        = searchtest.SupernodesOnly
)

// Deprecated: use package swarmtest.
//
//go:fix inline
type (
	Crowd        = swarmtest.Crowd
	Meeting      = swarmtest.Meeting
	Meetings     = swarmtest.Meetings
	Oracle       = swarmtest.Oracle
	PlayedPeer   = swarmtest.PlayedPeer
	Swarm        = swarmtest.Swarm
	SwarmChecker = swarmtest.SwarmChecker
	SwarmPeer    = swarmtest.SwarmPeer
	Wall         = swarmtest.Wall
)

// Deprecated: use package swarmtest.
//
//go:fix inline
const (
	AskedEachTime     = swarmtest.AskedEachTime
	ChokedGetNothing  = swarmtest.ChokedGetNothing
	ChunksAreChecked  = swarmtest.ChunksAreChecked
	EqualView         = swarmtest.EqualView
	FreeRiderShare    = swarmtest.FreeRiderShare
	GoneIsGone        = swarmtest.GoneIsGone
	HaveIsTold        = swarmtest.HaveIsTold
	KeyIsTheInfoHash  = swarmtest.KeyIsTheInfoHash
	OneAtATime        = swarmtest.OneAtATime
	OptimisticUnchoke = swarmtest.OptimisticUnchoke
	PeersAnnounce     = swarmtest.PeersAnnounce
	PeersAreFound     = swarmtest.PeersAreFound
	RarestFirst       = swarmtest.RarestFirst
	SeedsTakeTurns    = swarmtest.SeedsTakeTurns
	SenderHasIt       = swarmtest.SenderHasIt
	SilentAreGone     = swarmtest.SilentAreGone
	SwarmFinishes     = swarmtest.SwarmFinishes
	SwarmGoesOn       = swarmtest.SwarmGoesOn
	TitForTat         = swarmtest.TitForTat
	TrackerForgets    = swarmtest.TrackerForgets
	TrackerNames      = swarmtest.TrackerNames
	UnchokeSlots      = swarmtest.UnchokeSlots
	UplinkIsALine     = swarmtest.UplinkIsALine
)

// A Sending is a request that a node has sent.
//
// Deprecated: add a [trace.Record] with Check.
type Sending struct {
	From, To labrpc.NodeID
	Method   string // such as "Chord.Next"
}

func (s Sending) String() string { return fmt.Sprintf("%s to node %d", s.Method, s.To) }

// Deprecated: use swarmtest.SwarmChecker.
//
//go:fix inline
type SwarmJudge = swarmtest.SwarmChecker

// Deprecated: use searchtest.NewFloodChecker.
//
//go:fix inline
func NewFloodJudge(question, answer string, ttl int, mute ...labrpc.NodeID) trace.Checker {
	return searchtest.NewFloodChecker(question, answer, ttl, mute...)
}

// Deprecated: use searchtest.NewFloodChecker.
//
//go:fix inline
func NewFloodChecker(question, answer string, ttl int, mute ...labrpc.NodeID) trace.Checker {
	return searchtest.NewFloodChecker(question, answer, ttl, mute...)
}

// Deprecated: use searchtest.NewTierChecker.
//
//go:fix inline
func NewTierJudge(supernodes int) trace.Checker {
	return searchtest.NewTierChecker(supernodes)
}

// Deprecated: use searchtest.NewTierChecker.
//
//go:fix inline
func NewTierChecker(supernodes int) trace.Checker {
	return searchtest.NewTierChecker(supernodes)
}

// Deprecated: use searchtest.Circle.
//
//go:fix inline
func Circle(n int) searchtest.Graph {
	return searchtest.Circle(n)
}

// Deprecated: use searchtest.Line.
//
//go:fix inline
func Line(n int) searchtest.Graph {
	return searchtest.Line(n)
}

// Deprecated: use searchtest.RandomGraph.
//
//go:fix inline
func RandomGraph(r *rand.Rand, n, links int) searchtest.Graph {
	return searchtest.RandomGraph(r, n, links)
}

// Deprecated: use searchtest.RegularTree.
//
//go:fix inline
func RegularTree(degree, depth int) searchtest.Graph {
	return searchtest.RegularTree(degree, depth)
}

// Deprecated: use searchtest.Songs.
//
//go:fix inline
func Songs(names ...string) chordapi.Share {
	return searchtest.Songs(names...)
}

// Deprecated: use searchtest.Within.
//
//go:fix inline
func Within(degree, ttl int) int {
	return searchtest.Within(degree, ttl)
}

// Deprecated: use searchtest.RunGnutella.
//
//go:fix inline
func RunGnutella[L searchtest.Library, S searchtest.ServentUnderTest](t *testing.T,
	newLibrary func(*labrpc.Env, chordapi.Share) L,
	newServent func(*labrpc.Env, chordapi.GnutellaOptions, chordapi.Share) S,
	g searchtest.Gnutella, body func(o *searchtest.Overlay)) {
	t.Helper()
	searchtest.RunGnutella(t, newLibrary, newServent, g, body)
}

// Deprecated: use searchtest.RunKazaa.
//
//go:fix inline
func RunKazaa[L searchtest.Library, S any, N searchtest.NodeUnderTest](t *testing.T,
	newLibrary func(*labrpc.Env, chordapi.Share) L,
	newSupernode func(*labrpc.Env, chordapi.KazaaOptions, chordapi.Share, []labrpc.NodeID) S,
	newOrdinaryNode func(*labrpc.Env, chordapi.KazaaOptions, chordapi.Share, []labrpc.NodeID) N,
	k searchtest.Kazaa, body func(n *searchtest.Tiers)) {
	t.Helper()
	searchtest.RunKazaa(t, newLibrary, newSupernode, newOrdinaryNode, k, body)
}

// Deprecated: use searchtest.RunNapster.
//
//go:fix inline
func RunNapster[L searchtest.Library, X any, S searchtest.Sharer](t *testing.T,
	newLibrary func(*labrpc.Env, chordapi.Share) L,
	newIndex func(*labrpc.Env, chordapi.NapsterOptions) X,
	newSharer func(*labrpc.Env, chordapi.NapsterOptions, chordapi.Share) S,
	o searchtest.Napster, body func(h *searchtest.Hub)) {
	t.Helper()
	searchtest.RunNapster(t, newLibrary, newIndex, newSharer, o, body)
}

// Deprecated: use swarmtest.NewFile.
//
//go:fix inline
func NewFile(name string, chunks int) (chordapi.Metainfo, [][]byte) {
	return swarmtest.NewFile(name, chunks)
}

// Deprecated: use swarmtest.NewOracle.
//
//go:fix inline
func NewOracle() *swarmtest.Oracle {
	return swarmtest.NewOracle()
}

// Deprecated: use swarmtest.NewWall.
//
//go:fix inline
func NewWall() *swarmtest.Wall {
	return swarmtest.NewWall()
}

// Deprecated: use swarmtest.NewSwarmChecker.
//
//go:fix inline
func NewSwarmJudge(meta chordapi.Metainfo, o chordapi.SwarmOptions, held map[labrpc.NodeID][][]byte,
	played ...labrpc.NodeID) *swarmtest.SwarmChecker {
	return swarmtest.NewSwarmChecker(meta, o, held, played...)
}

// Deprecated: use swarmtest.NewSwarmChecker.
//
//go:fix inline
func NewSwarmChecker(meta chordapi.Metainfo, o chordapi.SwarmOptions, held map[labrpc.NodeID][][]byte,
	played ...labrpc.NodeID) *swarmtest.SwarmChecker {
	return swarmtest.NewSwarmChecker(meta, o, held, played...)
}

// Deprecated: use swarmtest.SwarmBound.
//
//go:fix inline
func SwarmBound(chunks, seeds, leechers int, uplink time.Duration) time.Duration {
	return swarmtest.SwarmBound(chunks, seeds, leechers, uplink)
}

// Deprecated: use swarmtest.RunMeeting.
//
//go:fix inline
func RunMeeting[F chordapi.Finder](t *testing.T,
	newTrackerless func(*labrpc.Env, chordapi.DHT, chordapi.SwarmOptions) F,
	o swarmtest.Meetings, body func(m *swarmtest.Meeting)) {
	t.Helper()
	swarmtest.RunMeeting(t, newTrackerless, o, body)
}

// Deprecated: use swarmtest.RunSwarm.
//
//go:fix inline
func RunSwarm[D any, P swarmtest.SwarmPeer](t *testing.T, newTracker func(*labrpc.Env, chordapi.SwarmOptions) D,
	newTorrent func(*labrpc.Env, chordapi.Metainfo, [][]byte, chordapi.SwarmOptions) P,
	crowd swarmtest.Crowd, body func(s *swarmtest.Swarm)) {
	t.Helper()
	swarmtest.RunSwarm(t, newTracker, newTorrent, crowd, body)
}

// Deprecated: use NewTreeChecker.
//
//go:fix inline
func NewTreeJudge(k int) trace.Checker { return NewTreeChecker(k) }

// Deprecated: use Churn.
//
//go:fix inline
func (c *Ring) Upheaval(acts int, stay ...labrpc.NodeID) { c.Churn(acts, stay...) }

// AskStore sends a Store.
//
// Deprecated: use Send.
func (n *PlayedNode) AskStore(to labrpc.NodeID, key, value string) (mine bool) {
	var reply chordapi.StoreReply
	n.Send(to, "Chord.Store", &chordapi.StoreArgs{Key: key, Value: value}, &reply)
	return reply.Mine
}

// AskFetch sends a Fetch.
//
// Deprecated: use Send.
func (n *PlayedNode) AskFetch(to labrpc.NodeID, key string) (mine bool) {
	var reply chordapi.FetchReply
	n.Send(to, "Chord.Fetch", &chordapi.FetchArgs{Key: key}, &reply)
	return reply.Mine
}

// Taken returns the items that the node has received.
//
// Deprecated: use [Ring.ExpectTaken].
func (n *PlayedNode) Taken() []chordapi.Item { return n.taken() }

// Sent returns the number of requests so far.
//
// Deprecated: add a [trace.Record] with Check.
func (c *Ring) Sent() int { return len(c.Past.Sent()) }

// SentSince returns all requests except the first ones.
//
// Deprecated: add a [trace.Record] with Check.
func (c *Ring) SentSince(first int) (sent []Sending) {
	for _, r := range c.Past.Sent()[first:] {
		sent = append(sent, Sending{From: labrpc.NodeID(r.From), To: labrpc.NodeID(r.To), Method: r.Method})
	}
	return sent
}

// Up reports whether node p is up and not scripted.
//
// Deprecated: use Net().Up.
func (m *Machines) Up(p labrpc.NodeID) bool { return m.up(p) }

// Contacts returns the contacts of several nodes.
//
// Deprecated: use [Grove.Contact].
func (g *Grove) Contacts(machines ...labrpc.NodeID) (contacts []chordapi.Contact) {
	for _, p := range machines {
		contacts = append(contacts, g.Contact(p))
	}
	return contacts
}
