/**
 * The request budget: counts the requests of the last minute, and says whether there is room for a low-priority one.
 */
export type RequestBudget = {
  perMinute: number
  /** `own`: sent by Steward's own reading, not for a user. */
  note(atMs: number, own: boolean): void
  lastMinute(nowMs: number): number
  /**
   * Steward's reading has its own share, which requests of users cannot use up. While no page is open, half of it is
   * enough.
   */
  hasRoom(nowMs: number, watched: boolean): boolean
  /** Whether Steward's reading is below the whole budget, including the share for interactive requests. */
  hasReserve(nowMs: number): boolean
  /** How many low-priority requests may be sent for users now. */
  room(nowMs: number): number
  /** The same for work that goes on for minutes, during which polling may come to use all of its own share. */
  sustainedRoom(nowMs: number): number
  /** Until the returned function is called, Steward's own requests are counted without using up any room. */
  open(): () => void
}

/** The share of the budget for polling. A fifth is reserved for interactive requests. */
const shareOfReaders = 0.8

export function createRequestBudget(perMinute: number): RequestBudget {
  let stamps: { atMs: number; own: boolean; isFree: boolean }[] = []
  let opened = 0
  const share = () => Math.ceil(budget.perMinute * shareOfReaders)
  const trim = (nowMs: number) => {
    const from = nowMs - 60_000
    let drop = 0
    while (drop < stamps.length && (stamps[drop]?.atMs ?? 0) <= from) drop += 1
    if (drop > 0) stamps = stamps.slice(drop)
  }
  const budget: RequestBudget = {
    perMinute,
    note: (atMs, own) => void stamps.push({ atMs, own, isFree: own && opened > 0 }),
    lastMinute(nowMs) {
      trim(nowMs)
      return stamps.length
    },
    hasRoom(nowMs, watched) {
      trim(nowMs)
      return stamps.filter(({ own, isFree }) => own && !isFree).length < share() / (watched ? 1 : 2)
    },
    hasReserve(nowMs) {
      trim(nowMs)
      return stamps.filter(({ own, isFree }) => own && !isFree).length < budget.perMinute
    },
    room(nowMs) {
      trim(nowMs)
      return Math.max(0, share() - stamps.filter(({ isFree }) => !isFree).length)
    },
    sustainedRoom(nowMs) {
      const room = budget.room(nowMs)
      const besidePolling = budget.perMinute - Math.ceil(share() / 2) - stamps.filter(({ own }) => !own).length
      return Math.max(0, Math.min(room, besidePolling))
    },
    open() {
      let isOpen = true
      opened += 1
      return () => {
        if (isOpen) opened -= 1
        isOpen = false
      }
    },
  }
  return budget
}
