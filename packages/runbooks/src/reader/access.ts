/** A part of Steward that works with a user's or token's permissions. */
export type AccessDependent = {
  kind: 'reader' | 'schedule' | 'change' | 'run' | 'board' | 'restore-tests' | 'backups' | 'ups'
  id: string
  holder: string
  /** The user on whose behalf the holder acts. */
  owner?: string
  /** The pool whose guests a schedule selects. */
  pool?: string
  /** The ID of the permission that a scheduled change removes. */
  removes?: string
  /** Name it in messages. */
  params: Record<string, string>
}

export type AccessReader = {
  /** With a VMID: the recurring schedules and the boards that name this guest, also boards without a token. */
  dependents(vmid?: number): Promise<readonly AccessDependent[]>
  /** A user's sessions in Steward. Only for steps. */
  countSessions(user: string): Promise<number>
  /** Changes nothing in PVE. Only for steps. */
  endSessions(user: string): Promise<void>
  /**
   * Gives a guest's schedules, tiles, web page and update settings to another. False until Steward has read that one.
   * Changes nothing in PVE. Only for steps.
   */
  moveRecords(from: number, to: number): Promise<boolean>
  /** The guests that the user may see, from the last poll. */
  guests(): Promise<readonly { vmid: number; name: string | null }[]>
}
