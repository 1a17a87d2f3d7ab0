import './page.css'
import type { BoardReply } from '@steward/contracts'
import { chooseLocale } from '@steward/messages'
import { StrictMode, useCallback, useEffect, useRef, useState } from 'react'
import { createRoot } from 'react-dom/client'
import { api, setEmbedKey, onBackForwardCache, basePath, currentAppPath, toApiError } from '../api/index.ts'
import * as memory from './board-cache.ts'
import { BoardFace } from './BoardFace.tsx'
import { Pairing } from './Pairing.tsx'
import { boardTranslator } from './strings.ts'
import type { TileReportSender } from './TileDialog.tsx'
import { useTileActionSender } from './use-tile-action.ts'
import { abortPendingRequests, withTimeout } from './with-timeout.ts'

const everyMs = 5_000
/** How often the content is shifted, because a static image burns in on some screens. */
const shiftEveryMs = 60_000
const staleAfterSec = 30

/** Inside another page: `/embed/<id>#<key>`. The part after `#` only leaves the browser as a header to Steward. */
const embed = /^\/embed\/([0-9a-f]+)$/.exec(currentAppPath())?.[1]
if (embed !== undefined) setEmbedKey(location.hash.slice(1))

const ownLocale = chooseLocale([navigator.language])
const t = boardTranslator(ownLocale)
/** Read before the first reply, which clears the memory of a screen that is no longer paired. */
const wasPaired = memory.readCachedBoard() !== null

function BoardPage({ begin }: { begin: Heard }) {
  const { reply, heardAt, isFromMemory, isGone, poll } = useBoard(begin)
  const press = useTileActionSender(poll)
  const sendReport: TileReportSender = async (tile, complaint) => {
    const answer = await withTimeout((signal) => api.reportTile({ body: { tile, complaint } }, signal))
    poll()
    return answer
  }
  const now = useTicks(everyMs)
  useAwake()
  useNight(now)
  const step = Math.floor(now / shiftEveryMs) % 4
  const shift = { left: step === 1 || step === 2 ? 1 : -1, top: step < 2 ? -1 : 1 }
  // A clock that was set back must not make old data look fresh.
  const isStale = isFromMemory || (heardAt !== null && Math.abs(now / 1000 - heardAt) > staleAfterSec)
  return (
    <main className="board-page" style={shift}>
      {isGone && embed !== undefined ? (
        <p className="board-message">{t('embedGone')}</p>
      ) : isGone || reply?.state === 'locked' ? (
        <Stopped isLocked={reply?.state === 'locked'} wasPaired={reply?.state === 'shown'} />
      ) : reply?.state === 'waiting' ? (
        <Pairing code={reply.code} t={t} wasPaired={wasPaired} />
      ) : (
        reply && (
          <BoardFace
            board={reply.board}
            staleSince={isStale ? heardAt : null}
            {...(embed === undefined && { press, sendReport, clock: now })}
          />
        )
      )}
    </main>
  )
}

const Stopped = ({ isLocked, wasPaired }: { isLocked: boolean; wasPaired: boolean }) => (
  <div className="board-message">
    <h1 className="board-title">{isLocked ? t('locked') : t('pairTitle')}</h1>
    {wasPaired && <p className="board-muted">{t('pairAgain')}</p>}
    {isLocked ? (
      <p>{t('lockedWhy')}</p>
    ) : (
      <button type="button" className="board-button" onClick={() => location.reload()}>
        {t('reconnect')}
      </button>
    )}
  </div>
)

type Heard = { reply: BoardReply | null; heardAt: number | null; isFromMemory: boolean; isGone: boolean }
type Hearing = Heard & { poll: () => void }

/** Opens the board once, which rotates the device's key, and then polls it. */
function useBoard(begin: Heard): Hearing {
  const [heard, setHeard] = useState(begin)
  const build = useRef<string | null>(null)
  const hasFailed = useRef(false)
  const photos = useRef<{ version: number; all: Record<string, string> } | null>(null)
  const poll = useCallback(async () => {
    try {
      const known = photos.current
      const query = known ? { photos: known.version } : {}
      const reply =
        embed !== undefined
          ? await withTimeout((signal) => readEmbed(embed, query, signal))
          : build.current === null
            ? await opened()
            : await withTimeout((signal) => api.readBoard({ query }, signal))
      // The version in the service worker's cache may be older than the server.
      const isFromWorker = build.current === null && hasFailed.current
      if (isFromWorker || (build.current !== null && reply.build !== build.current)) return location.reload()
      build.current = reply.build
      if (reply.state === 'shown') {
        // Photos are sent once for each version of the board.
        photos.current = reply.board.photos ? { version: reply.board.version, all: reply.board.photos } : known
        reply.board.photos = photos.current?.all ?? null
      }
      const heardAt = Date.now() / 1000
      if (embed === undefined) memory.saveCachedBoard(reply, heardAt)
      setHeard({ reply, heardAt, isFromMemory: false, isGone: false })
    } catch (error) {
      hasFailed.current = true
      if (toApiError(error).code !== 'signed-out') return
      memory.clearCachedBoard()
      setHeard((last) => ({ ...last, isGone: true }))
    }
  }, [])
  useEffect(() => {
    let end = new AbortController()
    let timer: ReturnType<typeof setTimeout> | undefined
    const follow = async ({ signal }: AbortController) => {
      await poll()
      if (!signal.aborted) timer = setTimeout(() => void follow(end), everyMs)
    }
    const begin = () => {
      end = new AbortController()
      timer = setTimeout(() => void follow(end))
    }
    const rest = () => {
      end.abort()
      // The reply to the first request has the device's new key, and must not be lost.
      if (build.current !== null) abortPendingRequests()
      clearTimeout(timer)
    }
    begin()
    const stopFollowing = onBackForwardCache({ left: rest, back: begin })
    return () => {
      stopFollowing()
      rest()
    }
  }, [poll])
  return { ...heard, poll: () => void poll() }
}

async function readEmbed(id: string, query: { photos?: number }, signal?: AbortSignal): Promise<BoardReply> {
  const { build, board } = await api.readEmbed({ params: { embed: id }, query }, signal)
  return { build, state: 'shown', board }
}

/**
 * The open request is sent once per page load, however often the board renders: two at a time would each rotate the
 * key.
 */
let opening: Promise<BoardReply> | null = null
function opened(): Promise<BoardReply> {
  opening ??= withTimeout((signal) => api.openBoard({}, signal)).catch((error: unknown) => {
    opening = null
    throw error
  })
  return opening
}

/** An old tablet renders slowly, so wait this long for the response rather than render twice. */
const soonMs = 400
async function beginning(): Promise<Heard> {
  const begin = { reply: null, heardAt: null, isFromMemory: false, isGone: false }
  if (embed !== undefined) return begin
  const late = new Promise<null>((done) => setTimeout(() => done(null), soonMs))
  const reply = await Promise.race([opened().catch(() => null), late])
  if (reply) return { ...begin, reply, heardAt: Date.now() / 1000 }
  const kept = memory.readCachedBoard()
  return kept ? { ...begin, ...kept, isFromMemory: true } : begin
}

function useTicks(ms: number): number {
  const [now, setNow] = useState(() => Date.now())
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), ms)
    return () => clearInterval(timer)
  }, [ms])
  return now
}

/** Dims the board between 22:00 and 07:00, when a bright screen would wake the household. */
function useNight(now: number) {
  const hour = new Date(now).getHours()
  const isNight = hour >= 22 || hour < 7
  useEffect(() => {
    if (isNight) document.documentElement.dataset['theme'] = 'dark'
    else delete document.documentElement.dataset['theme']
  }, [isNight])
}

/** Keeps the screen on. Browsers only allow that over TLS; elsewhere the tablet's own settings must do it. */
function useAwake() {
  useEffect(() => {
    const hold = () => {
      if (document.visibilityState === 'visible') void navigator.wakeLock?.request('screen').catch(() => undefined)
    }
    hold()
    document.addEventListener('visibilitychange', hold)
    return () => document.removeEventListener('visibilitychange', hold)
  }, [])
}

document.documentElement.lang = ownLocale
const place = document.getElementById('root')
if (!place) throw new Error('board.html has no #root')
void beginning().then((begin) =>
  createRoot(place).render(
    <StrictMode>
      <BoardPage begin={begin} />
    </StrictMode>,
  ),
)
// After a power cut, a screen on a wall has to reload the page by itself.
if (import.meta.env.PROD && embed === undefined && 'serviceWorker' in navigator)
  // Browsers refuse a service worker if they do not trust the certificate. The board then only lacks its offline copy.
  navigator.serviceWorker.register(`${basePath}/sw-board.js`, { scope: `${basePath}/board` }).catch(() => {})
