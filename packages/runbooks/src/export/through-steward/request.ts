/** What a script asks of Steward. `signIn` is set if an API token is not enough. */
export type StewardRequest = {
  cluster: string
  /** The runbook and its input, as JSON. */
  request: string
  signIn: { cluster: string; username: string; realm: string } | null
}

export const secondFactorError = 'root@pam needs a second factor. Use a schedule instead.'
