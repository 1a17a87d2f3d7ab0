import type { FastifyReply, FastifyRequest } from 'fastify'

/** Reads, sets and clears Steward's cookies. The __Host- prefix binds a cookie to this host, and requires TLS. */
export const cookies = (secure: boolean) => {
  const name = (base: string) => (secure ? `__Host-${base}` : base)
  const options = { path: '/', httpOnly: true, sameSite: 'strict' as const, secure }
  return {
    names: { session: name('steward'), board: name('steward-board') },
    session: (request: FastifyRequest) => request.cookies[name('steward')],
    setSession: (reply: FastifyReply, id: string, maxAgeSec: number) =>
      reply.setCookie(name('steward'), id, { ...options, maxAge: maxAgeSec }),
    clearSession: (reply: FastifyReply) => reply.clearCookie(name('steward'), options),
    board: (request: FastifyRequest) => request.cookies[name('steward-board')],
    setBoard: (reply: FastifyReply, key: string) =>
      reply.setCookie(name('steward-board'), key, { ...options, maxAge: 400 * 86_400 }),
    /** Identifies the browser that started an OpenID sign-in. */
    openId: (request: FastifyRequest) => request.cookies[name('steward-openid')],
    setOpenId: (reply: FastifyReply, id: string, maxAgeSec: number) =>
      reply.setCookie(name('steward-openid'), id, { ...options, maxAge: maxAgeSec }),
    clearOpenId: (reply: FastifyReply) => reply.clearCookie(name('steward-openid'), options),
    setup: (request: FastifyRequest) => request.cookies[name('steward-setup')],
    setSetup: (reply: FastifyReply, id: string) =>
      reply.setCookie(name('steward-setup'), id, { ...options, maxAge: 3600 }),
    clearSetup: (reply: FastifyReply) => reply.clearCookie(name('steward-setup'), options),
  }
}
export type Cookies = ReturnType<typeof cookies>
