import { backgroundRequestMarker, isRouteName, routes, userRequestMarker } from '@steward/contracts'
import { errorTextPlaces, replyTextPlaces } from '@steward/contracts/schemas'
import { chooseLocale, type Locale } from '@steward/messages'
import type { FastifyInstance, FastifyRequest } from 'fastify'

/** The best language for an `Accept-Language` header. */
export function localeOfHeader(header = ''): Locale {
  const ranges = header.split(',').map((range) => ({
    tag: range.replace(/;.*/, '').trim().replace('_', '-'),
    weight: Number(/;\s*q=([\d.]+)/i.exec(range)?.[1] ?? 1),
  }))
  const accepted = ranges.filter(({ weight }) => weight > 0).toSorted((a, b) => b.weight - a.weight)
  return chooseLocale(accepted.map(({ tag }) => tag))
}

const isFromWebApp = ({ headers }: FastifyRequest): boolean =>
  (headers['x-steward'] === userRequestMarker || headers['x-steward'] === backgroundRequestMarker) &&
  !headers.authorization?.startsWith('PVEAPIToken')

/**
 * Adds a sentence beside each message key of a reply. The web app translates for itself, so an installation without
 * scripts loads nothing for this. Install it before the compression.
 */
export function installReplyTexts(app: FastifyInstance): void {
  const placesByRoute = new Map(
    Object.keys(replyTextPlaces)
      .filter(isRouteName)
      .map((name) => [`${routes[name].method} ${routes[name].path}`, replyTextPlaces[name]]),
  )
  /** Lists are cached as bytes until they change, and so are their translations. */
  const translations = new WeakMap<Buffer, Partial<Record<Locale, Promise<Buffer>>>>()

  app.addHook('onSend', async (request, reply, payload) => {
    const route = `${request.method === 'HEAD' ? 'GET' : request.method} ${request.routeOptions.url}`
    const isError = reply.statusCode >= 400 && request.url.startsWith('/api/')
    const places = isError ? errorTextPlaces : placesByRoute.get(route)
    if (!places || !String(reply.getHeader('content-type')).startsWith('application/json')) return payload
    reply.header('vary', 'accept-language, x-steward')
    if (isFromWebApp(request) || (typeof payload !== 'string' && !Buffer.isBuffer(payload))) return payload

    const locale = localeOfHeader(request.headers['accept-language'])
    reply.header('content-language', locale)
    const { addTexts } = await import('../texts/add-texts.ts')
    if (typeof payload === 'string') return addTexts(payload, places, locale)
    const cached = translations.getOrInsertComputed(payload, () => ({}))
    return (cached[locale] ??= addTexts(payload.toString(), places, locale).then((json) => Buffer.from(json)))
  })
}
