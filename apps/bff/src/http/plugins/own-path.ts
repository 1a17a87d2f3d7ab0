import type { FastifyRequest } from 'fastify'

/** Removes the path below which a proxy serves Steward; the proxy may forward requests with or without it. */
export const withoutPath =
  (path: string) =>
  ({ url = '/' }: { url?: string | undefined }): string => {
    if (path === '' || !url.startsWith(path)) return url
    const rest = url.slice(path.length)
    return rest.startsWith('/') ? rest : /^(\?|$)/.test(rest) ? `/${rest}` : url
  }

export type OwnAddress = (request: FastifyRequest) => string

/**
 * The address under which the browser has opened Steward, without a `/` at the end. Links for other people begin with
 * it.
 */
export const addressBelow =
  (path: string): OwnAddress =>
  ({ protocol, host }) =>
    `${protocol}://${host}${path}`
