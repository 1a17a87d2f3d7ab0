import type { BoardPreview, BoardTile, TileSubject } from '@steward/contracts'
import { Link, type LinkOptions } from '@tanstack/react-router'
import { boardTranslator } from '../../../board/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { sanitizeInlineName, StatusLabel } from '../../../ui/index.ts'
import type { TileSubjectChoices } from './TileSubjectsField.tsx'
import { tileSubjectKey } from './use-subjects.ts'

const appearances = {
  works: { mark: 'ok', tone: 'plain' },
  'cared-for': { mark: 'warn', tone: 'warn' },
  off: { mark: 'off', tone: 'plain' },
  broken: { mark: 'critical', tone: 'critical' },
  unknown: { mark: 'unknown', tone: 'unknown' },
} as const

function pageOf({ cluster, kind, id }: TileSubject): LinkOptions | null {
  const [node = '', storage = ''] = id.split('/')
  return {
    guest: paths.guest(cluster, id),
    node: paths.node(cluster, id),
    storage: paths.storage(cluster, node, storage),
    backup: paths.backups(cluster),
    url: null,
  }[kind]
}

type Props = { tile: BoardTile; choices: TileSubjectChoices; preview: BoardPreview | undefined }

/** Three cells of a tile's row: what it stands for, its state, and the reason. */
export function TileStatus({ tile: { id, watches }, choices, preview }: Props) {
  const { t, locale } = useLocale()
  const state = preview?.tiles.find((tile) => tile.id === id)?.state
  const cause = preview?.causes[id]
  const page = cause && pageOf(cause.subject)
  const nameOf = (subject: TileSubject) => {
    if ('isReplaced' in subject) return t('boards:replacedGuest', { vmid: subject.id })
    const choice = Object.values(choices)
      .flat()
      .find((other) => tileSubjectKey(other) === tileSubjectKey(subject))
    return choice?.name ?? sanitizeInlineName(subject.id, 60)
  }
  const reason = cause && t(`boards:reason-${cause.reason}`, { detail: sanitizeInlineName(cause.detail ?? '', 63) })
  const text =
    cause && watches.length > 1
      ? t('actions:withReason', { what: nameOf(cause.subject), reason: reason ?? '' })
      : reason
  return (
    <div className="flex flex-wrap items-baseline gap-x-3 text-sm wrap-anywhere max-md:order-last max-md:col-span-3 max-md:col-start-2 md:grid md:grid-cols-[minmax(0,4fr)_8rem_minmax(0,5fr)]">
      <span className="text-ink-2">{watches.map(nameOf).join(t('comma'))}</span>
      <span>{state && <StatusLabel {...appearances[state]}>{boardTranslator(locale)(state)}</StatusLabel>}</span>
      <span>
        {page ? (
          <Link {...page} className="link tap">
            {text}
          </Link>
        ) : (
          text
        )}
      </span>
    </div>
  )
}
