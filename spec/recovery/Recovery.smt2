; Promises 1 and 2 for any number of nodes, resources, operations and epochs. See README.md.
;
; The proof follows one arbitrary resource. For a promotable clone, it follows the primary role.
; A definition named guard.* is a rule of the daemons, and assume.* is one of their surroundings.
; Functions and existential quantifiers lead only from Copy to Op, and from Op to Node and Key.
; So each question to Z3 is decidable.

(declare-sort State 0)
(declare-sort Node 0)
(declare-sort Op 0)
(declare-sort Key 0)
; The ledger exists three times: in the DC, in its last write, and in the CIB.
(declare-datatype Copy ((dc) (write) (cib)))

(declare-const now State)
(declare-const next State)

(declare-fun remote (Node) Bool)
(declare-fun key (Op) Key)
(declare-fun node (Op) Node)
(declare-fun performer (Op) Node)
(declare-fun starts (Op) Bool)              ; a start or a promotion
(declare-fun migrates (Op) Bool)            ; a migrate_to
(declare-fun target (Op) Node)              ; the node on which it activates the resource

; The world
(declare-fun holds (State Node) Bool)       ; as in ClusterNode
(declare-fun unsure (State Node) Bool)      ; as in ClusterNode
(declare-fun off (State Node) Bool)         ; lost or fenced
(declare-fun fenced (State Node) Bool)
(declare-fun wiped (State Node) Bool)       ; its executor has lost its memory at some time
(declare-fun host (State Node Node) Bool)   ; the second node performs the operations of the first
; The executors
(declare-fun attached (State Node) Bool)    ; it has joined since its boot, and takes orders
(declare-fun ordered (State Op) Bool)
(declare-fun running (State Op) Bool)
(declare-fun memory (State Node) Bool)      ; the executor's history shows it as active or failed
(declare-fun memoryKey (State Node Key) Bool)
; The CIB
(declare-fun status (State Node) Bool)      ; the history in the CIB shows it as active or failed
(declare-fun statusKey (State Node Key) Bool)
; The DC
(declare-fun takeover (State) Bool)         ; a join round is under way
(declare-fun member (State Node) Bool)      ; it has joined in the last round
(declare-fun down (State Node) Bool)        ; the DC treats it as fenced
(declare-fun reported (State Op) Bool)      ; a member has reported it as running in this round
; The ledger
(declare-fun open (State Copy Op) Bool)
(declare-fun suspect (State Copy Node) Bool) ; an ended entry may have left the resource there
(declare-fun unsent (State Op) Bool)
(declare-fun writing (State) Bool)

(define-fun axioms () Bool
  (forall ((o Op)) (=> (starts o) (and (not (migrates o)) (= (target o) (node o))))))

(define-fun activates ((o Op)) Bool (or (starts o) (migrates o)))
(define-fun held ((s State) (n Node)) Bool (or (holds s n) (unsure s n)))
(define-fun hasEnded ((s State) (o Op)) Bool (memoryKey s (node o) (key o)))
(define-fun hasResult ((s State) (o Op)) Bool (statusKey s (node o) (key o)))
(define-fun outlivesHost ((s State) (o Op)) Bool (and (remote (node o)) (wiped s (performer o))))
(define-fun oneHostEach ((s State)) Bool (and
  (forall ((n Node) (p Node)) (=> (not (remote n)) (= (host s n p) (= n p))))
  (forall ((n Node) (p Node) (q Node)) (=> (and (host s n p) (host s n q)) (= p q)))))

; ---------------------------------------------------------------------------------------------
; The theorem

(define-fun safe ((s State)) Bool (and
  ; Promise 1, and Cluster!FencedBeforeRecovery
  (forall ((n Node) (m Node)) (=> (and (held s n) (held s m)) (= n m)))
  ; Promise 2: a node that may hold the resource is not down for the DC, which has a record of it.
  (forall ((n Node)) (=> (held s n) (and
    (not (down s n))
    (or (status s n) (suspect s dc n)
        (exists ((o Op)) (and (open s dc o) (activates o) (= (target o) n)))))))))

(define-fun initial ((s State)) Bool (and
  (oneHostEach s)
  (not (takeover s))
  (forall ((n Node) (m Node)) (=> (and (holds s n) (holds s m)) (= n m)))
  (forall ((n Node)) (=> (holds s n) (and (memory s n) (status s n))))
  (forall ((n Node)) (not (or (unsure s n) (off s n) (fenced s n) (down s n))))
  (forall ((c Copy) (o Op)) (not (or (open s c o) (unsent s o) (ordered s o) (running s o))))))

; ---------------------------------------------------------------------------------------------
; The invariant

; A takeover would end the entry as never begun.
(define-fun seemsNeverBegun ((s State) (o Op)) Bool (and
  (takeover s) (member s (performer o)) (not (reported s o)) (not (hasResult s o))
  (not (outlivesHost s o)) (=> (migrates o) (status s (node o)))))

; The operation has left a sign that this takeover and each later one will find.
(define-fun leftSign ((s State) (o Op)) Bool (and
  (not (unsent s o))
  (not (seemsNeverBegun s o))
  (or (running s o) (hasEnded s o) (outlivesHost s o)
      (and (starts o) (not (holds s (node o))))
      (and (migrates o) (not (memory s (node o)))))))

(define-fun historyMisses ((s State) (n Node)) Bool
  (or (and (held s n) (not (status s n))) (and (holds s n) (not (memory s n)))))

(define-fun conflict ((a Op) (b Op)) Bool
  (or (= (node a) (node b)) (and (activates a) (activates b))
      (and (migrates a) (= (target a) (node b)))))

(define-fun invariant ((s State)) Bool (and
  ; One node holds the resource, and a start that is still to begin is for that node.
  (forall ((n Node) (m Node)) (=> (and (held s n) (held s m)) (= n m)))
  (forall ((o Op) (n Node))
    (=> (and (starts o) (or (unsent s o) (ordered s o)) (held s n)) (= n (node o))))
  ; If a history misses the holder, each copy of the ledger names it.
  (forall ((c Copy)) (exists ((o Op)) (forall ((n Node))
    (=> (and (historyMisses s n) (not (suspect s c n)))
        (and (open s c o) (activates o) (= (target o) n) (leftSign s o))))))
  ; The result of an open entry is still true.
  (forall ((c Copy) (o Op)) (=> (open s c o) (and
    (=> (hasResult s o) (not (historyMisses s (node o))))
    (=> (and (hasEnded s o) (holds s (node o))) (memory s (node o))))))
  ; Each copy has all that is under way, and no conflict.
  (forall ((c Copy) (o Op)) (=> (or (ordered s o) (running s o)) (open s c o)))
  (forall ((c Copy) (a Op) (b Op)) (=> (and (open s c a) (open s c b) (conflict a b)) (= a b)))
  (forall ((c Copy) (o Op)) (=> (open s c o) (and
    (or (host s (node o) (performer o)) (outlivesHost s o))
    (=> (migrates o) (not (remote (node o)))))))
  ; The stages of an operation
  (forall ((o Op)) (=> (unsent s o) (and
    (open s dc o) (open s write o) (or (writing s) (open s cib o))
    (not (takeover s)) (not (ordered s o)) (not (running s o)))))
  (forall ((o Op)) (=> (ordered s o) (and
    (not (running s o)) (attached s (performer o))
    (not (and (takeover s) (member s (performer o)))))))
  (forall ((o Op)) (=> (running s o) (and
    (not (off s (performer o))) (not (down s (performer o)))
    (=> (and (takeover s) (member s (performer o))) (reported s o)))))
  (forall ((o Op)) (=> (or (hasEnded s o) (hasResult s o))
                       (not (or (unsent s o) (ordered s o) (running s o)))))
  ; Nodes
  (oneHostEach s)
  (forall ((n Node)) (and
    (=> (or (unsure s n) (fenced s n)) (off s n))
    (=> (or (off s n) (down s n)) (not (or (attached s n) (holds s n) (remote n))))
    (=> (or (fenced s n) (down s n)) (not (unsure s n)))))))

; ---------------------------------------------------------------------------------------------
; The parts of the state that a step leaves as they are

(define-fun sameHolders () Bool (forall ((n Node)) (= (holds next n) (holds now n))))
(define-fun samePower () Bool (forall ((n Node)) (and
  (= (unsure next n) (unsure now n)) (= (off next n) (off now n))
  (= (fenced next n) (fenced now n)) (= (wiped next n) (wiped now n)))))
(define-fun sameHosts () Bool (forall ((n Node) (p Node)) (= (host next n p) (host now n p))))
(define-fun sameAttached () Bool (forall ((n Node)) (= (attached next n) (attached now n))))
(define-fun sameNodes () Bool (and samePower sameHosts sameAttached))
(define-fun sameOrdered () Bool (forall ((o Op)) (= (ordered next o) (ordered now o))))
(define-fun sameRunning () Bool (forall ((o Op)) (= (running next o) (running now o))))
(define-fun sameMemoryOf ((n Node)) Bool (and
  (= (memory next n) (memory now n))
  (forall ((k Key)) (= (memoryKey next n k) (memoryKey now n k)))))
(define-fun sameMemory () Bool (forall ((n Node)) (sameMemoryOf n)))
(define-fun sameExecutors () Bool (and sameOrdered sameRunning sameMemory))
(define-fun sameStatusOf ((n Node)) Bool (and
  (= (status next n) (status now n))
  (forall ((k Key)) (= (statusKey next n k) (statusKey now n k)))))
(define-fun sameStatus () Bool (forall ((n Node)) (sameStatusOf n)))
(define-fun sameOutsideDc () Bool (and sameHolders sameNodes sameExecutors sameStatus))
(define-fun sameSeenOf ((n Node)) Bool
  (and (= (member next n) (member now n)) (= (down next n) (down now n))))
(define-fun sameSeen () Bool (forall ((n Node)) (sameSeenOf n)))
(define-fun sameRound () Bool (and
  (= (takeover next) (takeover now)) (forall ((o Op)) (= (reported next o) (reported now o)))))
(define-fun copies ((to Copy) (s State) (from Copy)) Bool (and
  (forall ((o Op)) (= (open next to o) (open s from o)))
  (forall ((n Node)) (= (suspect next to n) (suspect s from n)))))
(define-fun sameCopy ((c Copy)) Bool (copies c now c))
(define-fun sameWrite () Bool (and (= (writing next) (writing now)) (sameCopy write)))
(define-fun sameUnsent () Bool (forall ((o Op)) (= (unsent next o) (unsent now o))))
(define-fun sameLedger () Bool (and sameWrite sameUnsent (sameCopy dc) (sameCopy cib)))
(define-fun sameDc () Bool (and sameLedger sameRound sameSeen))

; ---------------------------------------------------------------------------------------------
; Recovery!Plans: the DC admits any operations that these rules allow, and writes its ledger.

(define-fun admitted ((o Op)) Bool (and (open next dc o) (not (open now dc o))))
(define-fun together ((a Op) (b Op)) Bool (and (open next dc a) (open next dc b) (not (= a b))
                                               (or (admitted a) (admitted b))))

(define-fun guard.admitsAfterTakeover () Bool (not (takeover now)))
(define-fun guard.entryIsNew ((o Op)) Bool (not (or (open now write o) (open now cib o))))
(define-fun guard.keyIsNew ((o Op)) Bool (not (or (hasEnded now o) (hasResult now o))))
(define-fun guard.goesToHost ((o Op)) Bool (host now (node o) (performer o)))
(define-fun assume.sourceIsNotRemote ((o Op)) Bool (not (and (migrates o) (remote (node o)))))
(define-fun guard.stoppedElsewhere ((n Node)) Bool (not (status now n)))
(define-fun guard.noSuspectElsewhere ((n Node)) Bool (not (suspect next dc n)))
(define-fun guard.onePerNode ((a Op) (b Op)) Bool (not (= (node a) (node b))))
(define-fun guard.oneActivation ((a Op) (b Op)) Bool (not (and (activates a) (activates b))))
(define-fun guard.targetIsIdle ((a Op) (b Op)) Bool
  (not (and (migrates a) (= (target a) (node b)))))
(define-fun guard.releasesOnlyDown ((n Node)) Bool (down now n))
(define-fun assume.newestWriteWins () Bool (copies write next dc))

(define-fun plans () Bool (and
  (writing next) guard.admitsAfterTakeover
  (forall ((o Op)) (and
    (=> (open now dc o) (open next dc o))
    (= (unsent next o) (or (unsent now o) (admitted o)))
    (=> (admitted o) (and
      (guard.entryIsNew o) (guard.keyIsNew o) (guard.goesToHost o) (assume.sourceIsNotRemote o)))))
  (forall ((o Op) (n Node)) (=> (and (admitted o) (starts o) (not (= n (node o))))
                                (and (guard.stoppedElsewhere n) (guard.noSuspectElsewhere n))))
  (forall ((a Op) (b Op)) (=> (together a b)
    (and (guard.onePerNode a b) (guard.oneActivation a b) (guard.targetIsIdle a b))))
  (forall ((n Node))
    (=> (and (suspect now dc n) (not (suspect next dc n))) (guard.releasesOnlyDown n)))
  (or (copies write next dc) (sameCopy write)) assume.newestWriteWins
  (sameCopy cib) sameRound sameSeen sameOutsideDc))

; Recovery!Records

(define-fun assume.writeOutlastsDc () Bool (copies cib now write))

(define-fun records () Bool (and
  (writing now) (not (writing next))
  (or (copies cib now write) (sameCopy cib)) assume.writeOutlastsDc
  (sameCopy write) (sameCopy dc) sameUnsent sameRound sameSeen sameOutsideDc))

; Recovery!Sends. An order may be lost.

(define-fun guard.sendsAfterWrite () Bool (not (writing now)))
(define-fun assume.bootedTakesNoOrder ((o Op)) Bool (attached now (performer o)))

(define-fun sends () Bool (and
  guard.sendsAfterWrite
  (forall ((o Op)) (and
    (not (unsent next o))
    (=> (ordered next o) (or (ordered now o) (and (unsent now o) (assume.bootedTakesNoOrder o))))))
  sameWrite (sameCopy dc) (sameCopy cib) sameRound sameSeen
  sameHolders sameNodes sameRunning sameMemory sameStatus))

; ---------------------------------------------------------------------------------------------
; The DC ends entries: Recovery!Dropped, WithResults, WithReports, WithFencings and Opens.
; The result of the operation `answer` may clear the suspicion of its node.

(define-fun guard.missesOnlyInTakeover () Bool (takeover now))
(define-fun guard.missesOnlyOfMembers ((o Op)) Bool (member now (performer o)))
(define-fun guard.missesNoReported ((o Op)) Bool (not (reported now o)))
(define-fun missing ((o Op)) Bool (and
  (not (hasResult now o))
  guard.missesOnlyInTakeover (guard.missesOnlyOfMembers o) (guard.missesNoReported o)))

(define-fun guard.endsOnEvidence ((o Op)) Bool
  (or (unsent now o) (hasResult now o) (missing o) (down now (performer o))))

(define-fun guard.distrustsBootedHost ((o Op)) Bool (not (outlivesHost now o)))
(define-fun guard.distrustsBootedSource ((o Op)) Bool (=> (migrates o) (status now (node o))))
(define-fun guard.resultCoversNoTarget ((o Op)) Bool (starts o))
(define-fun guard.suspectsTarget ((o Op)) Bool (or
  (suspect next dc (target o)) (down now (target o)) (unsent now o)
  (and (hasResult now o) (guard.resultCoversNoTarget o))
  (and (missing o) (guard.distrustsBootedHost o) (guard.distrustsBootedSource o))))

(define-fun guard.resultIsRecent ((o Op)) Bool (open now dc o))
(define-fun guard.clearsOnEvidence ((n Node) (answer Op)) Bool (or
  (down now n) (and (= (node answer) n) (hasResult now answer) (guard.resultIsRecent answer))))

(define-fun concludes ((answer Op)) Bool (and
  (=> (takeover next) (takeover now))
  (forall ((o Op)) (and
    (=> (open next dc o) (open now dc o))
    (= (unsent next o) (and (unsent now o) (open next dc o)))
    (= (reported next o) (and (reported now o) (takeover next)))
    (=> (and (open now dc o) (not (open next dc o)))
        (and (guard.endsOnEvidence o) (=> (activates o) (guard.suspectsTarget o))))))
  (forall ((n Node))
    (=> (and (suspect now dc n) (not (suspect next dc n))) (guard.clearsOnEvidence n answer)))
  sameWrite (sameCopy cib) sameSeen sameOutsideDc))

; ---------------------------------------------------------------------------------------------
; Recovery!NewRound: a DC opens a new epoch. It knows only the CIB.

(define-fun guard.takesOverEntries ((o Op)) Bool (=> (open now cib o) (open next dc o)))
(define-fun guard.takesOverSuspects ((n Node)) Bool (=> (suspect now cib n) (suspect next dc n)))
(define-fun guard.everybodyJoinsAnew ((n Node)) Bool (not (member next n)))
(define-fun guard.downIsFenced ((n Node)) Bool (=> (down next n) (fenced now n)))
(define-fun refusesWrite () Bool (and (not (writing next)) (copies write now cib)))

(define-fun beginsRound () Bool (and
  (takeover next)
  (forall ((o Op)) (and
    (not (unsent next o)) (not (reported next o))
    (=> (open next dc o) (open now cib o)) (guard.takesOverEntries o)))
  (forall ((n Node))
    (and (guard.takesOverSuspects n) (guard.everybodyJoinsAnew n) (guard.downIsFenced n)))
  (or refusesWrite sameWrite) (sameCopy cib) sameOutsideDc))

; Recovery!Joins

(define-fun copiesHistory ((n Node)) Bool (and
  (= (status next n) (memory now n))
  (forall ((k Key)) (= (statusKey next n k) (memoryKey now n k)))))

(define-fun assume.reportNeedsPower ((n Node)) Bool (not (off now n)))
(define-fun assume.oldOrderIsRefused ((o Op)) Bool (not (ordered next o)))
(define-fun guard.reportsRunning ((o Op)) Bool (=> (running now o) (reported next o)))
(define-fun guard.reportsHistory ((n Node)) Bool (copiesHistory n))

(define-fun joins ((p Node)) Bool (and
  (member next p) (not (down next p)) (assume.reportNeedsPower p)
  (= (takeover next) (takeover now))
  (forall ((o Op)) (and
    (=> (ordered next o) (ordered now o))
    (=> (reported now o) (reported next o))
    (=> (= (performer o) p) (and (assume.oldOrderIsRefused o) (guard.reportsRunning o)))))
  (forall ((n Node)) (and
    (= (attached next n) (or (attached now n) (= n p)))
    (or (= n p) (sameSeenOf n))
    (ite (host now n p)
         (and (or (copiesHistory n) (sameStatusOf n)) (guard.reportsHistory n))
         (sameStatusOf n))))
  sameLedger sameHolders samePower sameHosts sameRunning sameMemory))

; Recovery!Reports

(define-fun reports ((n Node)) Bool (and
  (assume.reportNeedsPower n) (copiesHistory n)
  (forall ((m Node)) (or (= m n) (sameStatusOf m)))
  sameDc sameHolders sameNodes sameExecutors))

; ---------------------------------------------------------------------------------------------
; Recovery!Begins

(define-fun assume.orderRunsOnce ((o Op)) Bool (not (ordered next o)))

(define-fun begins ((o Op)) Bool (and
  (ordered now o) (assume.orderRunsOnce o)
  (forall ((x Op)) (and
    (or (= x o) (= (ordered next x) (ordered now x)))
    (= (running next x) (or (running now x) (= x o)))))
  (forall ((n Node)) (= (holds next n) (or (holds now n) (and (starts o) (= n (node o))))))
  sameDc sameNodes sameMemory sameStatus))

; Recovery!HandsOver

(define-fun assume.targetHasPower ((o Op)) Bool (not (off now (target o))))
(define-fun assume.targetHasJoined ((o Op)) Bool (not (down now (target o))))
(define-fun assume.movesWhileRunning ((o Op)) Bool (running now o))

(define-fun handsOver ((o Op)) Bool (and
  (migrates o) (holds now (node o))
  (assume.movesWhileRunning o) (assume.targetHasPower o) (assume.targetHasJoined o)
  (forall ((n Node))
    (= (holds next n) (or (= n (target o)) (and (holds now n) (not (= n (node o)))))))
  sameDc sameNodes sameExecutors sameStatus))

; Recovery!Finish: any operation ends, with success or not.

(define-fun assume.resultIsTrue ((n Node)) Bool (=> (holds next n) (memory next n)))

(define-fun finishes ((o Op)) Bool (and
  (running now o) (assume.resultIsTrue (node o))
  (forall ((x Op)) (= (running next x) (and (running now x) (not (= x o)))))
  (forall ((k Key)) (= (memoryKey next (node o) k) (= k (key o))))
  (forall ((n Node)) (and (=> (holds next n) (holds now n)) (or (= n (node o)) (sameMemoryOf n))))
  sameDc sameNodes sameOrdered sameStatus))

; The resource ends without a result: it crashes, or a stop has outlived its host.

(define-fun ceases () Bool (and
  (forall ((n Node)) (=> (holds next n) (holds now n)))
  sameDc sameNodes sameExecutors sameStatus))

; ---------------------------------------------------------------------------------------------
; Recovery!PowerOff. Any number of nodes may be away.

(define-fun assume.remoteStaysUp ((p Node)) Bool (not (remote p)))

(define-fun powerOff ((p Node)) Bool (and
  (assume.remoteStaysUp p)
  (forall ((n Node)) (and
    (= (off next n) (or (off now n) (= n p)))
    (= (wiped next n) (or (wiped now n) (= n p)))
    (= (attached next n) (and (attached now n) (not (= n p))))
    (=> (holds next n) (holds now n))
    (or (= n p) (and (= (holds next n) (holds now n)) (= (unsure next n) (unsure now n))
                     (= (fenced next n) (fenced now n)) (sameSeenOf n) (sameStatusOf n)))
    (ite (host now n p)
         (and (= (memory next n) (and (remote n) (status now n)))
              (forall ((k Key)) (not (memoryKey next n k))))
         (sameMemoryOf n))))
  (forall ((o Op)) (and
    (= (ordered next o) (and (ordered now o) (not (= (performer o) p))))
    (= (running next o) (and (running now o) (not (= (performer o) p))))))
  sameLedger sameRound))

; Recovery!IsLost

(define-fun guard.lostKeepsStatus ((p Node)) Bool (sameStatusOf p))

(define-fun isLost ((p Node)) Bool (and
  (not (holds next p)) (= (unsure next p) (held now p)) (= (fenced next p) (fenced now p))
  (powerOff p) (guard.lostKeepsStatus p) (sameSeenOf p) sameHosts))

; Recovery!Fences. The remote nodes of p get other hosts.

(define-fun assume.fencedRunsNothing ((p Node)) Bool (not (holds next p)))

(define-fun fences ((p Node)) Bool (and
  (fenced next p) (down next p) (not (member next p)) (not (unsure next p))
  (not (status next p)) (forall ((k Key)) (not (statusKey next p k)))
  (powerOff p) (assume.fencedRunsNothing p) (oneHostEach next)
  (forall ((n Node) (q Node)) (or (host now n p) (= (host next n q) (host now n q))))))

; Recovery!Returns: a node boots, or its controller does.

(define-fun returns ((p Node)) Bool (and
  (forall ((n Node)) (and
    (= (off next n) (and (off now n) (not (= n p))))
    (= (fenced next n) (and (fenced now n) (not (= n p))))
    (= (unsure next n) (and (unsure now n) (not (= n p))))
    (= (attached next n) (and (attached now n) (not (= n p))))
    (= (wiped next n) (wiped now n))))
  (forall ((o Op)) (= (ordered next o) (and (ordered now o) (not (= (performer o) p)))))
  sameDc sameHolders sameHosts sameRunning sameMemory sameStatus))

(define-fun step () Bool (or
  plans
  records
  sends
  (exists ((o Op)) (concludes o))
  beginsRound
  (exists ((n Node)) (reports n))
  (exists ((n Node)) (joins n))
  (exists ((o Op)) (begins o))
  (exists ((o Op)) (handsOver o))
  (exists ((o Op)) (finishes o))
  ceases
  (exists ((n Node)) (fences n))
  (exists ((n Node)) (isLost n))
  (exists ((n Node)) (returns n))))
