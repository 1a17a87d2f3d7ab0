/**
 * The state of one object, decided from everything that Steward knows about it. Rules, plans, pages, boards, metrics
 * and notifications show a verdict instead of deciding for themselves, so that they cannot disagree.
 */
export type Verdict<State extends string, Reason extends string> = {
  state: State
  /** A key that pages and rules translate; null if the state needs no explanation. */
  reason: Reason | null
  /** When the state began or, if that is not known, when it was observed (Unix seconds). */
  since: number | null
}
