import type { FastifyRequest } from 'fastify'

/** Strips Steward's base path from a request's URL. A proxy may forward requests with or without it. */
export const stripBasePath =
  (path: string) =>
  ({ url = '/' }: { url?: string | undefined }): string => {
    if (path === '' || !url.startsWith(path)) return url
    const rest = url.slice(path.length)
    return rest.startsWith('/') ? rest : /^(\?|$)/.test(rest) ? `/${rest}` : url
  }

export type BaseUrlOf = (request: FastifyRequest) => string

/** Returns the base URL at which a request's browser has opened Steward, without a trailing slash. */
export const baseUrlWithPath =
  (path: string): BaseUrlOf =>
  ({ protocol, host }) =>
    `${protocol}://${host}${path}`
