import type { MirrorSpeed } from '@steward/contracts'
import { mirrorIndexUrl, packageMirrors } from '@steward/images'
import { PveError } from '@steward/pve-client'
import { ExternalError, say, externalErrorMessage } from '@steward/runbooks'
import { AppError } from '../../runtime/app-error.ts'
import type { WebClient } from '../../runtime/web-client.ts'

/** PVE itself would wait longer for a host that does not respond. */
const answerMs = 10_000

type RequestOptions = {
  /** Makes the PVE node request a URL. */
  requestFromNode: (url: string, answerMs: number) => Promise<unknown>
  webClient: Pick<WebClient, 'speed'>
}

/**
 * Measures the speed of a package mirror. The node makes the request, which only yields the latency; if it cannot,
 * Steward downloads the start of a file itself.
 */
export async function measureMirror(
  id: string,
  { requestFromNode: lookFromNode, webClient }: RequestOptions,
): Promise<MirrorSpeed> {
  const mirror = packageMirrors.find((candidate) => candidate.id === id)
  if (!mirror) throw new AppError('not-found', 'There is no such mirror.')
  const url = mirrorIndexUrl(mirror)
  const { hostname } = new URL(url)
  const begin = performance.now()
  try {
    await lookFromNode(url, answerMs)
    return { from: 'node', ms: Math.round(performance.now() - begin), bytesPerSec: null, trouble: null }
  } catch (error) {
    if (!(error instanceof PveError)) throw error
    if (error.kind === 'timeout') return failed('node', say('outside.slow', { host: hostname }))
    const statusLine = /^invalid server response: '(.*)'/s.exec(error.reason)?.[1]
    if (statusLine !== undefined)
      return failed('node', say('outside.unreachable', { host: hostname, words: statusLine }))
  }
  try {
    // Mirrors that PVE reads over plain HTTP also support TLS.
    const { firstByteMs, bytesPerSec } = await webClient.speed(url.replace(/^http:/, 'https:'))
    return { from: 'steward', ms: Math.round(firstByteMs), bytesPerSec: Math.round(bytesPerSec), trouble: null }
  } catch (error) {
    if (error instanceof ExternalError) return failed('steward', externalErrorMessage(error))
    throw error
  }
}

const failed = (from: MirrorSpeed['from'], trouble: MirrorSpeed['trouble']): MirrorSpeed => ({
  from,
  ms: null,
  bytesPerSec: null,
  trouble,
})
