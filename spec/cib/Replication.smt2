; An inductive invariant of the replication of the CIB: three nodes, any number of epochs and changes.
; It is about the rules of CibNode.tla that decide what is stored, without messages and views.
; Each definition of a step names the operator whose rule it has.
;
; A configuration is named by its term and its version: within a term each version follows from the one before.
; One change is followed. It has made version V of term T; both are arbitrary.

(declare-datatypes ((Node 0)) (((n1) (n2) (n3))))
(declare-const T Int)
(declare-const V Int)

(declare-datatypes ((State 0)) (((state
  (seen (Array Node Int))                     ; on a node's disk: the greatest epoch that it has promised,
  (term (Array Node Int))                     ; and the term
  (version (Array Node Int))                  ; and the version of its configuration
  (reported (Array Node Bool))                ; it has stored the change within term T, and may say so
  (promised (Array Node (Array Int Bool)))    ; it has sent a summary with its promise for an epoch,
  (saidTerm (Array Node (Array Int Int)))     ; with this term
  (saidVersion (Array Node (Array Int Int)))  ; and this version
  (begun (Array Int Bool))                    ; an epoch has become a term,
  (has (Array Int Bool))))))                  ; with a configuration that has the change

(define-fun majority ((a Bool) (b Bool) (c Bool)) Bool (or (and a b) (and a c) (and b c)))
(define-fun atLeast ((t Int) (v Int) (u Int) (w Int)) Bool (or (> t u) (and (= t u) (>= v w))))
(define-fun at ((table (Array Node (Array Int Int))) (n Node) (e Int)) Int (select (select table n) e))
(define-fun hasPromised ((s State) (n Node) (e Int)) Bool (select (select (promised s) n) e))
(define-fun isBegun ((s State) (t Int)) Bool (select (begun s) t))

; What is to be proved: a change that a majority has reported is in the configuration of every later term.
(define-fun safe ((s State)) Bool
  (=> (majority (select (reported s) n1) (select (reported s) n2) (select (reported s) n3))
      (forall ((t Int)) (=> (and (isBegun s t) (> t T)) (select (has s) t)))))

(define-fun mayReport ((s State) (n Node)) Bool (or (select (reported s) n) (<= (select (seen s) n) T)))

(define-fun invariant ((s State)) Bool (and
  (forall ((n Node)) (<= (select (term s) n) (select (seen s) n)))
  (forall ((n Node)) (=> (select (reported s) n) (atLeast (select (term s) n) (select (version s) n) T V)))
  (forall ((n Node) (e Int)) (=> (hasPromised s n e) (<= e (select (seen s) n))))
  (forall ((n Node) (e Int)) (=> (and (hasPromised s n e) (> e T) (select (reported s) n))
                                 (atLeast (at (saidTerm s) n e) (at (saidVersion s) n e) T V)))
  ; A later term lacks the change only if no majority can ever report it.
  (forall ((t Int)) (=> (and (isBegun s t) (> t T) (not (select (has s) t)))
                        (not (majority (mayReport s n1) (mayReport s n2) (mayReport s n3)))))))

(define-fun initial ((s State)) Bool (and
  (>= T 1)
  (forall ((n Node)) (and (= (select (seen s) n) 0) (= (select (term s) n) 0) (not (select (reported s) n))))
  (forall ((n Node) (e Int)) (not (hasPromised s n e)))
  (forall ((t Int)) (= (isBegun s t) (= t 0)))))

; The parameters of a step: node n, epoch e, and a configuration (t, v).
(declare-const s State)
(declare-const next State)
(declare-const n Node)
(declare-const e Int)
(declare-const t Int)
(declare-const v Int)
(define-fun notOlder () Bool (atLeast t v (select (term s) n) (select (version s) n)))

; OnSnapshotWanted: n stores its promise, then says what it has. That may be ahead of its disk.
(define-fun promise () Bool (and
  (> e (select (seen s) n))
  notOlder
  (= next (state (store (seen s) n e) (term s) (version s) (reported s)
                 (store (promised s) n (store (select (promised s) n) e true))
                 (store (saidTerm s) n (store (select (saidTerm s) n) e t))
                 (store (saidVersion s) n (store (select (saidVersion s) n) e v))
                 (begun s) (has s)))))

; OnSnapshot: an epoch becomes a term, with a configuration at least as good as that of a majority that has promised.
(define-fun yields ((m Node)) Bool
  (and (hasPromised s m e) (atLeast t v (at (saidTerm s) m e) (at (saidVersion s) m e))))
(define-fun begin () Bool (and
  (not (isBegun s e))
  (isBegun s t)
  (majority (yields n1) (yields n2) (yields n3))
  (= next (state (seen s) (term s) (version s) (reported s) (promised s) (saidTerm s) (saidVersion s)
                 (store (begun s) e true)
                 (store (has s) e (ite (= t T) (>= v V) (and (> t T) (select (has s) t))))))))

; Stored: n stores a configuration. It reports that only if the term is the epoch that it has promised last.
(define-fun keep () Bool (and
  (<= t (select (seen s) n))
  notOlder
  (= next (state (seen s) (store (term s) n t) (store (version s) n v)
                 (store (reported s) n (or (select (reported s) n) (and (= t T) (>= v V) (= (select (seen s) n) t))))
                 (promised s) (saidTerm s) (saidVersion s) (begun s) (has s)))))

; A crash changes nothing here, since the state has only disks and what was sent.

; A state in which each step is possible: all have promised the first epoch.
(define-fun firstEpoch () (Array Int Bool) (store ((as const (Array Int Bool)) false) 1 true))
(define-fun zeros () (Array Node (Array Int Int)) ((as const (Array Node (Array Int Int))) ((as const (Array Int Int)) 0)))
(define-fun example () State (state
  ((as const (Array Node Int)) 1) ((as const (Array Node Int)) 0) ((as const (Array Node Int)) 0)
  ((as const (Array Node Bool)) false) ((as const (Array Node (Array Int Bool))) firstEpoch) zeros zeros
  (store ((as const (Array Int Bool)) false) 0 true) ((as const (Array Int Bool)) false)))
