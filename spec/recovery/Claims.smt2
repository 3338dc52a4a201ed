; Promises 1 and 2 for any plans, and any number of nodes, operations and DCs. See README.md.
;
; The proof follows one resource that may run once, or the role of a clone with one primary.
; A definition named guard.* is a rule of the ledger, and assume.* is one of its surroundings.
; Functions and existential quantifiers lead only from Copy to Op, and from Op to Node.
; So each question to Z3 is decidable.

(declare-sort State 0)
(declare-sort Node 0)
(declare-sort Op 0)
; The ledger exists three times: in the DC, in its last write, and in the CIB.
(declare-datatype Copy ((dc) (write) (cib)))

(declare-const now State)
(declare-const next State)

; An operation that neither starts nor migrates is a stop, a demotion or a probe.
(declare-fun node (Op) Node)
(declare-fun starts (Op) Bool)              ; a start, a migrate_from or a promotion
(declare-fun migrates (Op) Bool)            ; a migrate_to
(declare-fun target (Op) Node)              ; the node on which it has its effect
(declare-fun older (Op Op) Bool)            ; the first was admitted before the second

; The world
(declare-fun holds (State Node) Bool)
(declare-fun reset (State Node) Bool)       ; a fence device has reset it since it last joined
(declare-fun fresh (State Node) Bool)       ; it has done so since the DC last ordered that
; The executors
(declare-fun ordered (State Op) Bool)
(declare-fun running (State Op) Bool)
(declare-fun begun (State Op) Bool)
(declare-fun empty (State Op) Bool)         ; it has seen its node without the resource
; The ledger
(declare-fun present (State Node) Bool)
(declare-fun open (State Copy Op) Bool)
(declare-fun claim (State Copy Node) Bool)
(declare-fun sender (State Copy Node Node) Bool) ; a migration from the second may reach the first
(declare-fun awaited (State Copy Node) Bool)     ; its claim has a sender
(declare-fun late (State Copy Node) Bool)
(declare-fun again (State Node) Bool)       ; its late claim has had a further fencing ordered
(declare-fun unsent (State Op) Bool)
(declare-fun writing (State) Bool)

(define-fun axioms () Bool (forall ((o Op)) (and
  (not (and (starts o) (migrates o))) (= (migrates o) (not (= (target o) (node o)))))))

(define-fun activates ((o Op)) Bool (or (starts o) (migrates o)))
(define-fun touches ((o Op) (n Node)) Bool (or (= (node o) n) (= (target o) n)))
(define-fun meet ((a Op) (b Op)) Bool (or (touches a (node b)) (touches a (target b))))
(define-fun live ((s State) (o Op)) Bool (or (ordered s o) (running s o)))
(define-fun pending ((s State) (o Op)) Bool (or (unsent s o) (live s o)))

; ---------------------------------------------------------------------------------------------
; The theorem

(define-fun safe ((s State)) Bool (and
  ; Promise 1
  (forall ((n Node) (m Node)) (=> (and (holds s n) (holds s m)) (= n m)))
  ; Promise 2: the DC has a claim for the holder, or an open entry that will leave one.
  (forall ((n Node)) (=> (holds s n) (or
    (claim s dc n) (exists ((o Op)) (and (open s dc o) (activates o) (= (target o) n))))))))

(define-fun initial ((s State)) Bool (and
  (forall ((n Node) (m Node)) (=> (and (holds s n) (holds s m)) (= n m)))
  (forall ((c Copy) (n Node) (m Node)) (and
    (= (claim s c n) (holds s n))
    (not (or (reset s n) (sender s c n m) (awaited s c n) (late s c n) (again s n)))))
  (forall ((c Copy) (o Op)) (not (or (open s c o) (pending s o) (begun s o) (empty s o))))))

; ---------------------------------------------------------------------------------------------
; The invariant

(define-fun brings ((s State) (c Copy) (o Op) (n Node)) Bool
  (and (open s c o) (activates o) (= (target o) n) (not (unsent s o))))

(define-fun agree ((s State) (c Copy) (t State) (d Copy)) Bool
  (forall ((n Node) (m Node)) (and
    (= (claim s c n) (claim t d n)) (= (sender s c n m) (sender t d n m))
    (= (awaited s c n) (awaited t d n)) (= (late s c n) (late t d n)))))

(define-fun equal ((s State) (c Copy) (t State) (d Copy)) Bool
  (and (agree s c t d) (forall ((o Op)) (= (open s c o) (open t d o)))))

(define-fun invariant ((s State)) Bool (and
  ; One node holds the resource, and each start that has not ended is for that node.
  (forall ((n Node) (m Node)) (=> (and (holds s n) (holds s m)) (= n m)))
  (forall ((o Op) (n Node)) (=> (and (starts o) (pending s o) (holds s n)) (= n (node o))))
  (forall ((a Op) (b Op))
    (=> (and (starts a) (pending s a) (starts b) (pending s b)) (= (node a) (node b))))
  ; No start follows a migration from its node.
  (forall ((a Op) (b Op))
    (=> (and (starts a) (pending s a) (migrates b) (pending s b) (= (node a) (node b)))
        (and (older a b) (not (running s b)) (not (unsent s a)))))
  ; Each copy names the holder, and each node that may become it.
  (forall ((c Copy)) (exists ((o Op)) (forall ((n Node))
    (=> (and (holds s n) (not (claim s c n))) (brings s c o n)))))
  (forall ((c Copy) (o Op)) (=> (and (activates o) (live s o) (not (open s c o)))
    (and (claim s c (target o)) (=> (migrates o) (sender s c (target o) (node o))))))
  ; A holder that was reset has received the resource since, and no copy lets that fencing count.
  (forall ((c Copy)) (exists ((o Op)) (forall ((n Node))
    (=> (and (holds s n) (reset s n) (not (awaited s c n))
             (or (not (late s c n)) (and (= c dc) (again s n) (fresh s n))))
        (and (brings s c o n) (migrates o))))))
  ; No copy has an operation beside an activation for the same node.
  (forall ((c Copy) (a Op) (b Op))
    (=> (and (open s c a) (open s c b) (activates a) (or (activates b) (meet a b))) (= a b)))
  (forall ((c Copy) (o Op) (n Node)) (=> (and (open s c o) (awaited s c n)) (not (touches o n))))
  (forall ((c Copy) (n Node) (a Node) (b Node)) (and
    (=> (sender s c n a) (and (awaited s c n) (=> (sender s c n b) (= a b))))
    (=> (or (awaited s c n) (late s c n)) (claim s c n))))
  ; So the result of an open entry is still true.
  (forall ((c Copy) (o Op) (x Op))
    (=> (and (open s c o) (activates x) (live s x) (= (node x) (node o)) (not (= x o)))
        (and (older x o) (not (begun s o)))))
  (forall ((c Copy) (o Op))
    (=> (and (open s c o) (or (empty s o) (and (begun s o) (reset s (node o)))))
        (not (holds s (node o)))))
  ; The stages of an operation
  (=> (not (writing s)) (equal s write s cib))
  (forall ((o Op)) (and
    (=> (unsent s o) (and (open s dc o) (open s write o) (not (live s o)) (not (begun s o))))
    (=> (or (running s o) (empty s o)) (begun s o))
    (=> (ordered s o) (not (begun s o)))
    (=> (empty s o) (not (starts o)))
    (=> (live s o) (not (reset s (node o))))))
  (forall ((n Node)) (=> (reset s n) (not (present s n))))))

; ---------------------------------------------------------------------------------------------
; The parts of the state that a step leaves as they are

(define-fun sameHolders () Bool (forall ((n Node)) (= (holds next n) (holds now n))))
(define-fun sameReset () Bool (forall ((n Node)) (= (reset next n) (reset now n))))
(define-fun sameFresh () Bool (forall ((n Node)) (= (fresh next n) (fresh now n))))
(define-fun samePower () Bool (and sameReset sameFresh))
(define-fun sameOrdered () Bool (forall ((o Op)) (= (ordered next o) (ordered now o))))
(define-fun sameRunning () Bool (forall ((o Op)) (= (running next o) (running now o))))
(define-fun sameBegun () Bool (forall ((o Op)) (= (begun next o) (begun now o))))
(define-fun sameEmpty () Bool (forall ((o Op)) (= (empty next o) (empty now o))))
(define-fun sameCalls () Bool (and sameRunning sameBegun sameEmpty))
(define-fun sameOutsideDc () Bool (and sameHolders samePower sameOrdered sameCalls))
(define-fun sameCopy ((c Copy)) Bool (equal next c now c))
(define-fun sameCib () Bool (and (= (writing next) (writing now)) (sameCopy write) (sameCopy cib)))
(define-fun sameUnsent () Bool (forall ((o Op)) (= (unsent next o) (unsent now o))))
(define-fun sameEntries () Bool
  (and sameUnsent (forall ((o Op)) (= (open next dc o) (open now dc o)))))
(define-fun samePresent () Bool (forall ((n Node)) (= (present next n) (present now n))))
(define-fun sameAgain () Bool (forall ((n Node)) (= (again next n) (again now n))))
(define-fun sameClaims () Bool (and (agree next dc now dc) sameAgain samePresent))
(define-fun sameLedger () Bool (and sameCib sameEntries sameClaims))

; ---------------------------------------------------------------------------------------------
; Claims!Admits and Writes: LedgerNode!DispatchDue admits any operation that these rules allow.

(define-fun admitted ((o Op)) Bool (and (open next dc o) (not (open now dc o))))

(define-fun guard.keyIsNew ((o Op)) Bool (and
  (not (or (live now o) (begun now o) (open now write o) (open now cib o)))
  (forall ((x Op)) (=> (live now x) (older x o)))))
(define-fun guard.noClaimElsewhere ((n Node)) Bool (not (claim now dc n)))
(define-fun guard.oneActivation ((a Op) (b Op)) Bool (not (and (activates a) (activates b))))
(define-fun guard.nothingBesideActivation ((a Op) (b Op)) Bool
  (not (and (or (activates a) (activates b)) (meet a b))))
(define-fun guard.awaitsSender ((n Node)) Bool (not (awaited now dc n)))
(define-fun guard.activationAwaitsWrite ((o Op)) Bool (not (activates o)))
(define-fun assume.resetNodeTakesNoOrder ((o Op)) Bool (not (reset now (node o))))

(define-fun guard.writesClaims () Bool (agree next write next dc))
(define-fun writesLedger () Bool (and
  (writing next) guard.writesClaims
  (forall ((o Op)) (and
    (=> (open next write o) (open next dc o))
    (=> (and (open next dc o) (or (activates o) (unsent next o))) (open next write o))))))

(define-fun admits () Bool (and
  (not (writing now))
  (forall ((o Op)) (and
    (not (unsent now o))
    (=> (open now dc o) (open next dc o))
    (=> (unsent next o) (and (admitted o) (writing next)))
    (=> (and (admitted o) (not (unsent next o))) (guard.activationAwaitsWrite o))
    (=> (and (ordered next o) (not (ordered now o)))
        (and (admitted o) (not (unsent next o)) (assume.resetNodeTakesNoOrder o)))
    (=> (admitted o) (guard.keyIsNew o))))
  (forall ((o Op) (n Node)) (=> (admitted o) (and
    (=> (touches o n) (guard.awaitsSender n))
    (=> (and (starts o) (not (= n (node o)))) (guard.noClaimElsewhere n)))))
  (forall ((a Op) (b Op)) (=> (and (admitted a) (open next dc b) (not (= a b)))
    (and (guard.oneActivation a b) (guard.nothingBesideActivation a b))))
  (or writesLedger (and (not (writing next)) (sameCopy write)))
  (sameCopy cib) sameClaims sameHolders samePower sameCalls))

; Claims!Records

(define-fun assume.writeOutlastsDc () Bool (equal next cib now write))

(define-fun records () Bool (and
  (writing now) (not (writing next))
  (or (equal next cib now write) (sameCopy cib)) assume.writeOutlastsDc
  (sameCopy write) sameEntries sameClaims sameOutsideDc))

; Claims!Sends. An order may be lost.

(define-fun guard.sendsAfterWrite () Bool (not (writing now)))

(define-fun sends () Bool (and
  guard.sendsAfterWrite
  (forall ((o Op)) (and
    (not (unsent next o)) (= (open next dc o) (open now dc o))
    (=> (ordered next o)
        (or (ordered now o) (and (unsent now o) (assume.resetNodeTakesNoOrder o))))))
  sameCib sameClaims sameHolders samePower sameCalls))

; ---------------------------------------------------------------------------------------------
; The rules of ClaimRules. A claim may always be added, and may always become late.

(define-fun wellFormed () Bool (forall ((n Node) (a Node) (b Node)) (and
  (=> (sender next dc n a) (and (awaited next dc n) (=> (sender next dc n b) (= a b))))
  (=> (or (awaited next dc n) (late next dc n)) (claim next dc n)))))

(define-fun keepsClaim ((n Node)) Bool (and
  (=> (claim now dc n) (claim next dc n)) (=> (late now dc n) (late next dc n))
  (=> (again next n) (again now n))))

(define-fun keepsSender ((n Node)) Bool (and
  (= (awaited next dc n) (awaited now dc n))
  (forall ((m Node)) (= (sender next dc n m) (sender now dc n m)))))

(define-fun assume.resetNodeIsAbsent ((s State) (n Node)) Bool (not (present s n)))

; ClaimRules!Arrived
(define-fun guard.absentIsLate ((n Node)) Bool
  (or (present now n) (and (late next dc n) (not (again next n)))))

; ClaimRules!Silenced, for the migrations from p
(define-fun silences ((p Node)) Bool (forall ((n Node))
  (or (keepsSender n)
      (and (sender now dc n p) (not (awaited next dc n)) (guard.absentIsLate n)))))

; Claims!Concludes, LosesConnection and Withdraws: LedgerNode!End. Any entry may end at any time.

(define-fun ended ((o Op)) Bool
  (and (open now dc o) (not (open next dc o)) (not (unsent now o))))
(define-fun guard.activationLeavesClaim ((o Op)) Bool (claim next dc (target o)))
(define-fun assume.endIsTrue ((o Op)) Bool (not (live now o)))

(define-fun concludes ((m Op)) Bool (and
  wellFormed
  (forall ((o Op)) (and
    (=> (open next dc o) (open now dc o))
    (= (unsent next o) (and (unsent now o) (open next dc o)))
    (=> (and (ended o) (activates o)) (guard.activationLeavesClaim o))
    (=> (and (ended o) (migrates o))
        (or (sender next dc (target o) (node o))
            (and (assume.endIsTrue o) (guard.absentIsLate (target o)))))))
  (forall ((n Node))
    (and (keepsClaim n) (or (keepsSender n) (and (ended m) (migrates m) (= n (target m))))))
  samePresent sameCib sameOutsideDc))

; Claims!Reads: ClaimRules!Seen. The same step is LedgerNode!SurroundingsRead.

(define-fun finds () Bool (and
  wellFormed
  (forall ((n Node))
    (and (keepsClaim n) (keepsSender n) (=> (reset now n) (assume.resetNodeIsAbsent next n))))
  sameEntries sameCib sameOutsideDc))

; Claims!Reads: ClaimRules!Answered

(define-fun guard.answersOpenEntry ((o Op)) Bool (open now dc o))
(define-fun guard.endsOnlyIfEmpty ((o Op)) Bool (empty now o))

(define-fun answers ((o Op)) Bool (and
  (begun now o) (not (running now o)) (guard.answersOpenEntry o)
  wellFormed (silences (node o))
  (or (claim next dc (node o)) (guard.endsOnlyIfEmpty o))
  (forall ((n Node)) (ite (= n (node o)) (not (again next n)) (keepsClaim n)))
  samePresent sameEntries sameCib sameOutsideDc))

; Claims!OrdersFencing: ClaimRules!Ordered

(define-fun ordersFencing ((p Node)) Bool (and
  (agree next dc now dc)
  (forall ((n Node)) (and
    (= (present next n) (and (present now n) (not (= n p))))
    (= (fresh next n) (and (fresh now n) (not (= n p))))
    (or (= n p) (= (again next n) (again now n)))))
  sameEntries sameCib sameHolders sameReset sameOrdered sameCalls))

; Claims!Confirms: ClaimRules!Fenced

(define-fun assume.fencingIsTrue ((p Node)) Bool (reset now p))
(define-fun assume.furtherFencingIsNew ((p Node)) Bool (fresh now p))
(define-fun guard.lateNeedsFurtherFencing ((p Node)) Bool (again now p))

(define-fun confirms ((p Node)) Bool (and
  (assume.fencingIsTrue p) wellFormed (silences p)
  (forall ((n Node)) (or
    (keepsClaim n)
    (and (= n p) (not (awaited now dc p)) (not (again next p))
         (=> (late now dc p)
             (and (guard.lateNeedsFurtherFencing p) (assume.furtherFencingIsNew p))))))
  samePresent sameEntries sameCib sameOutsideDc))

; Claims!TakesOver: LedgerNode!LedgerOpened and ClaimsInherited. A new DC knows only the CIB.

(define-fun guard.takesOverLedger () Bool (equal next dc now cib))
(define-fun guard.inheritsAsLate ((n Node)) Bool (not (again next n)))
(define-fun assume.oldWriteIsRefused () Bool (and (not (writing next)) (equal next write now cib)))

(define-fun takesOver () Bool (and
  guard.takesOverLedger assume.oldWriteIsRefused
  (forall ((o Op)) (not (unsent next o)))
  (forall ((n Node))
    (and (guard.inheritsAsLate n) (=> (reset now n) (assume.resetNodeIsAbsent next n))))
  (sameCopy cib) sameOutsideDc))

; ---------------------------------------------------------------------------------------------
; Claims!Begins. The node may be a remote one, and the order may be of any DC and any host.

(define-fun assume.oneCallAtATime ((x Op)) Bool (not (running now x)))
(define-fun assume.olderOrderIsDropped ((x Op)) Bool (not (ordered next x)))

(define-fun begins ((o Op)) Bool (and
  (ordered now o) (not (ordered next o))
  (forall ((x Op)) (and
    (=> (ordered next x) (ordered now x))
    (= (running next x) (or (running now x) (= x o)))
    (= (begun next x) (or (begun now x) (= x o)))
    (=> (= (node x) (node o))
        (and (assume.oneCallAtATime x) (=> (older x o) (assume.olderOrderIsDropped x))))))
  sameLedger sameHolders samePower sameEmpty))

; Claims!Acts: a running agent has an effect, at any moment.

(define-fun assume.actsWhileRunning ((o Op)) Bool (running now o))
(define-fun assume.migrationMoves ((o Op)) Bool
  (and (holds now (node o)) (not (holds next (node o)))))
(define-fun assume.resultIsTrue ((o Op)) Bool (not (holds next (node o))))

(define-fun acts ((o Op)) Bool (and
  (assume.actsWhileRunning o)
  (forall ((n Node)) (=> (and (holds next n) (not (holds now n)))
    (and (activates o) (= n (target o)) (=> (migrates o) (assume.migrationMoves o)))))
  (forall ((x Op)) (or
    (= (empty next x) (empty now x))
    (and (= x o) (empty next o) (not (starts o)) (assume.resultIsTrue o))))
  sameLedger samePower sameOrdered sameRunning sameBegun))

; Claims!Finishes, or a crash of the resource. No rule needs the result, so Claims!Refreshes may
; erase it.

(define-fun finishes () Bool (and
  (forall ((x Op)) (=> (running next x) (running now x)))
  (forall ((n Node)) (=> (holds next n) (holds now n)))
  sameLedger samePower sameOrdered sameBegun sameEmpty))

; Claims!Resets. The node boots at once, and may then accept a migration.

(define-fun assume.resetEndsAll ((p Node)) Bool (not (holds next p)))

(define-fun resets ((p Node)) Bool (and
  (assume.resetNodeIsAbsent now p) (assume.resetEndsAll p)
  (forall ((n Node)) (and
    (=> (holds next n) (holds now n))
    (= (reset next n) (or (reset now n) (= n p))) (= (fresh next n) (or (fresh now n) (= n p)))))
  (forall ((o Op)) (and
    (= (ordered next o) (and (ordered now o) (not (= (node o) p))))
    (= (running next o) (and (running now o) (not (= (node o) p))))))
  sameLedger sameBegun sameEmpty))

; Claims!Joins

(define-fun joins () Bool (and
  (forall ((n Node)) (=> (reset next n) (reset now n)))
  sameLedger sameHolders sameFresh sameOrdered sameCalls))

(define-fun step () Bool (or
  admits
  records
  sends
  (exists ((o Op)) (concludes o))
  finds
  (exists ((o Op)) (answers o))
  (exists ((n Node)) (ordersFencing n))
  (exists ((n Node)) (confirms n))
  takesOver
  (exists ((o Op)) (begins o))
  (exists ((o Op)) (acts o))
  finishes
  (exists ((n Node)) (resets n))
  joins))
