; Promise 3 for any number of nodes, epochs and changes. It has the rules of CibNode.tla that decide
; what is stored, without views and the order of messages. ReplicationView.tla ties the two texts,
; in the way that ../recovery/README.md describes. Two-node mode and keepers are left out.
;
; A configuration is named by its term and its version. Within a term each version follows from
; the one before (Cib!OneHistoryATerm). The proof follows one arbitrary change, which has made
; version V of term T.

(declare-sort State 0)
(declare-sort Node 0)
(declare-sort Quorum 0)
(declare-sort Rank 0)                        ; epochs and versions

(declare-const now State)
(declare-const next State)

(declare-fun T () Rank)
(declare-fun V () Rank)
(declare-fun atMost (Rank Rank) Bool)
(declare-fun belongs (Node Quorum) Bool)

; A node's disk. A crash changes nothing, since the state has only disks and sent messages.
(declare-fun seen (State Node) Rank)
(declare-fun term (State Node) Rank)
(declare-fun version (State Node) Rank)
; The node has promised an epoch, in a summary with a term and a version.
(declare-fun promised (State Node Rank Rank Rank) Bool)
; The node has reported that it has stored the change in term T.
(declare-fun reported (State Node) Bool)
; An epoch has become a term; and it has begun with a configuration that lacks the change.
(declare-fun begun (State Rank) Bool)
(declare-fun lacks (State Rank) Bool)
(declare-fun acknowledged (State) Bool)

(define-fun assume.quorumsMeet () Bool
  (forall ((p Quorum) (q Quorum)) (exists ((n Node)) (and (belongs n p) (belongs n q)))))

(define-fun axioms () Bool (and
  assume.quorumsMeet
  (forall ((a Rank) (b Rank)) (or (atMost a b) (atMost b a)))
  (forall ((a Rank) (b Rank)) (=> (and (atMost a b) (atMost b a)) (= a b)))
  (forall ((a Rank) (b Rank) (c Rank)) (=> (and (atMost a b) (atMost b c)) (atMost a c)))))

(define-fun after ((a Rank) (b Rank)) Bool (not (atMost a b)))
(define-fun atLeast ((t Rank) (v Rank) (u Rank) (w Rank)) Bool
  (or (after t u) (and (= t u) (atMost w v))))
(define-fun isDropped ((s State)) Bool (exists ((e Rank)) (and (after e T) (lacks s e))))

(define-fun quorumHasReported ((s State)) Bool
  (exists ((q Quorum)) (forall ((n Node)) (=> (belongs n q) (reported s n)))))

; The theorem: an acknowledged change is in the configuration of every later term.
(define-fun safe ((s State)) Bool (=> (acknowledged s) (not (isDropped s))))

(define-fun initial ((s State)) Bool (and
  (not (acknowledged s))
  (forall ((n Node) (e Rank) (t Rank) (v Rank)) (not (promised s n e t v)))
  (forall ((n Node) (e Rank)) (not (or (reported s n) (lacks s e))))))

(define-fun invariant ((s State)) Bool (and
  (=> (acknowledged s) (quorumHasReported s))
  (forall ((n Node)) (=> (reported s n) (atLeast (term s n) (version s n) T V)))
  (forall ((n Node) (e Rank) (t Rank) (v Rank)) (=> (promised s n e t v) (and
    (atMost e (seen s n))
    (=> (and (after e T) (reported s n)) (atLeast t v T V)))))
  ; A later term lacks the change only if no quorum can ever report it.
  (=> (isDropped s) (forall ((q Quorum)) (exists ((n Node))
    (and (belongs n q) (not (reported s n)) (after (seen s n) T)))))))

(define-fun sameNode ((n Node)) Bool (and
  (= (seen next n) (seen now n)) (= (term next n) (term now n))
  (= (version next n) (version now n)) (= (reported next n) (reported now n))
  (forall ((e Rank) (t Rank) (v Rank)) (= (promised next n e t v) (promised now n e t v)))))
(define-fun sameTerms () Bool
  (forall ((e Rank)) (and (= (begun next e) (begun now e)) (= (lacks next e) (lacks now e)))))
(define-fun sameAnswer () Bool (= (acknowledged next) (acknowledged now)))

; CibNode!Stored: a write ends, and the node may send its summary or its report.
; The summary may be ahead of the disk.

(define-fun guard.promiseStays ((n Node)) Bool (atMost (seen now n) (seen next n)))
(define-fun guard.storesNoOlder ((n Node)) Bool
  (atLeast (term next n) (version next n) (term now n) (version now n)))
(define-fun guard.promiseIsStored ((n Node) (e Rank)) Bool (atMost e (seen next n)))
(define-fun guard.summaryCoversDisk ((n Node) (t Rank) (v Rank)) Bool
  (atLeast t v (term next n) (version next n)))
(define-fun guard.reportIsStored ((n Node)) Bool (atLeast (term next n) (version next n) T V))
(define-fun guard.reportsInPromisedTerm ((n Node)) Bool (= (seen next n) T))

(define-fun stores ((n Node)) Bool (and
  (guard.promiseStays n) (guard.storesNoOlder n)
  (=> (reported now n) (reported next n))
  (=> (and (reported next n) (not (reported now n)))
      (and (guard.reportIsStored n) (guard.reportsInPromisedTerm n)))
  sameTerms sameAnswer
  (forall ((e Rank) (t Rank) (v Rank)) (and
    (=> (promised now n e t v) (promised next n e t v))
    (=> (and (promised next n e t v) (not (promised now n e t v)))
        (and (guard.promiseIsStored n e) (guard.summaryCoversDisk n t v)))))
  (forall ((m Node)) (or (= m n) (sameNode m)))))

; CibNode!OnSnapshot: epoch e becomes a term, with a copy of the configuration (t, v).

(define-fun guard.sourceIsBest ((t Rank) (v Rank) (u Rank) (w Rank)) Bool (atLeast t v u w))
(define-fun guard.quorumHasPromised ((q Quorum) (e Rank) (t Rank) (v Rank)) Bool
  (forall ((n Node)) (=> (belongs n q)
    (exists ((u Rank) (w Rank)) (and (promised now n e u w) (guard.sourceIsBest t v u w))))))
(define-fun guard.copiesSource ((t Rank) (v Rank)) Bool
  (or (not (atLeast t v T V)) (and (after t T) (lacks now t))))

(define-fun beginsTerm ((q Quorum) (e Rank) (t Rank) (v Rank)) Bool (and
  (forall ((x Rank)) (and
    (= (begun next x) (or (begun now x) (= x e)))
    (=> (lacks now x) (lacks next x))
    (=> (and (lacks next x) (not (lacks now x))) (and (= x e) (guard.copiesSource t v)))))
  (guard.quorumHasPromised q e t v)
  sameAnswer (forall ((n Node)) (sameNode n))))

; CibNode!Acknowledge

(define-fun guard.awaitsQuorum () Bool (quorumHasReported now))

(define-fun acknowledges () Bool
  (and (acknowledged next) guard.awaitsQuorum sameTerms (forall ((n Node)) (sameNode n))))

(define-fun step () Bool (or
  acknowledges
  (exists ((n Node)) (stores n))
  (exists ((q Quorum) (e Rank) (t Rank) (v Rank)) (beginsTerm q e t v))))
