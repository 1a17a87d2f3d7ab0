/**
 * An error response. PVE puts the first line of the error into the status line and, since pve-http-server 5.2.0, the
 * whole text into the body as `message`. Some layers respond with the status line only.
 */
export class ApiError extends Error {
  readonly status: number
  readonly errors: Readonly<Record<string, string>> | undefined
  readonly emptyBody: boolean

  constructor(status: number, message: string, more: { errors?: Record<string, string>; emptyBody?: boolean } = {}) {
    super(message)
    this.status = status
    this.errors = more.errors
    this.emptyBody = more.emptyBody ?? false
  }
}

/** The error response for a plain `die` in a PVE handler. */
export const serverError = (message: string): ApiError => new ApiError(500, message)

export const badParamsError = (errors: Record<string, string>): ApiError =>
  new ApiError(400, 'Parameter verification failed.', { errors })

export const permissionError = (what?: string): ApiError =>
  new ApiError(403, what === undefined ? 'Permission check failed' : `Permission check failed (${what})`)

export const noQuorumError = (): ApiError => serverError('cluster not ready - no quorum?')
