import { resourceCatalog, uncheckedRequest, type ResourceKind, type ResourceRow } from '@steward/contracts'
import { Link, useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import { useIsClusterAdmin, useNow } from '../../api/index.ts'
import { GuestLinks, useClusterId, useGuests } from '../../cluster/index.ts'
import { formatAge } from '../../format/index.ts'
import { InlineRun, type useOpenEditor } from '../../inline-run/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { startOrConfirm, translateRunMessage, useOfferedRunbooks } from '../../runs/index.ts'
import { cx, Menu, sanitizeInlineName, StatusLabel, UnknownValue, UntrustedText } from '../../ui/index.ts'

type Props = { kind: ResourceKind; row: ResourceRow; hasProblem: boolean; editor: ReturnType<typeof useOpenEditor> }

/** Name, meaning, state, the most likely verb, and a menu with the others. */
export function Row({ kind, row, hasProblem, editor }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const offered = useOfferedRunbooks()
  const isAdmin = useIsClusterAdmin(cluster)
  const guests = useGuests().rows.filter(({ vmid }) => row.guests.includes(vmid))
  // A row that is named after its only guest does not name it twice.
  const owner = guests.find((guest) => guests.length === 1 && row.name.startsWith(`${guest.name} `))
  const key = `${kind} ${row.id}`
  const name = sanitizeInlineName(row.name, 130)
  const named = (verb: string) => t('guestSettings:verbOf', { verb, label: name })
  const actions = row.actions
    .map((action) => ({ ...action, request: uncheckedRequest(action) }))
    .filter(({ request }) => offered.has(request.runbook))
  const [chosen, setChosen] = useState<(typeof actions)[number] | null>(null)
  const edit = chosen ?? actions.find(({ opensForm }) => opensForm)
  const ownLabel = edit && edit.title.key !== 'resource.verb-edit' ? translateRunMessage(t, edit.title) : null
  if (edit && editor.open === key)
    return (
      <li>
        <InlineRun
          title={ownLabel ? named(ownLabel) : name}
          runbook={edit.request.runbook}
          config={row.settings}
          given={Object.fromEntries(
            Object.entries(edit.input).map(([field, value]) => [
              field,
              typeof value === 'boolean' ? value : String(value),
            ]),
          )}
          label={ownLabel ?? t('guestSettings:apply')}
          onClose={editor.close}
        />
      </li>
    )
  const [verb, ...others] = actions.map((action) => {
    const { title, opensForm, request } = action
    const label = translateRunMessage(t, title)
    return {
      label,
      onChoose: () => {
        if (!opensForm) return void startOrConfirm(cluster, request, named(label))
        setChosen(action)
        return editor.setOpen(key)
      },
    }
  })
  if (isAdmin && row.actions.length > 0 && resourceCatalog[kind].hasVersions)
    others.push({
      label: t('resources:versions'),
      onChoose: () => void navigate(paths.versions(cluster, kind, row.id)),
    })
  return (
    <li className="grid min-h-10 grid-cols-[minmax(0,1fr)_auto] items-center gap-x-4 gap-y-1 border-b border-line py-1.5 wrap-anywhere last:border-b-0 md:grid-cols-[minmax(0,3fr)_minmax(0,4fr)_minmax(0,3fr)_7rem]">
      <div>
        <b className="font-medium">
          {owner ? (
            <Link {...paths.guest(cluster, owner.id)} className="link-quiet tap">
              {name}
            </Link>
          ) : (
            name
          )}
        </b>
        {row.note !== null && (
          <p className="text-xs text-ink-3">
            <UntrustedText text={row.note} max={200} />
          </p>
        )}
      </div>
      <div className={cx('text-ink-2 max-md:col-span-2', !row.state && 'md:col-span-2')}>
        {row.meaning.map((part) => translateRunMessage(t, part)).join(' · ')}
        {guests.length > 0 && !owner && <GuestLinks guests={guests} />}
      </div>
      {row.state && (
        <div className="max-md:col-span-2">
          <RowState state={row.state} hasProblem={hasProblem} />
        </div>
      )}
      <div className="flex items-center justify-end gap-3 max-md:col-start-2 max-md:row-start-1 touch:gap-5">
        {verb && (
          <button
            type="button"
            data-edit={key}
            className="tap cursor-pointer text-end link-action"
            aria-label={named(verb.label)}
            onClick={verb.onChoose}
          >
            {verb.label}
          </button>
        )}
        {others.length > 0 && <Menu size="small" label={named(t('more'))} groups={() => [{ items: others }]} />}
      </div>
    </li>
  )
}

export function RowState({
  state: { mark, says, succeededAt, error },
  hasProblem = false,
}: {
  state: NonNullable<ResourceRow['state']>
  hasProblem?: boolean
}) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (mark === 'unknown') return <UnknownValue why={translateRunMessage(t, says)} />
  const age = succeededAt === null ? null : formatAge(Math.max(0, now - succeededAt), locale)
  return (
    <>
      <StatusLabel
        mark={hasProblem && mark === 'ok' ? 'warn' : mark}
        {...((mark === 'critical' || mark === 'warn') && { tone: mark })}
        wrap
      >
        {translateRunMessage(t, says)}
        {age !== null && ` · ${t(mark === 'ok' ? 'resources:ago' : 'resources:succeeded', { age })}`}
      </StatusLabel>
      {error !== null && (
        <span className="block text-xs wrap-anywhere text-ink-3">
          <UntrustedText text={error} max={300} mono />
        </span>
      )}
    </>
  )
}
