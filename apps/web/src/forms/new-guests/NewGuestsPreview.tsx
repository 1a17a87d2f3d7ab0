import type { NodeRow } from '@steward/contracts'
import type { FormContext, RunForm } from '@steward/runbooks/forms'
import { useId } from 'react'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { Checks } from '../../runs/index.ts'
import { cx, sanitizeInlineName, UntrustedText } from '../../ui/index.ts'
import { LiveChecks } from '../LiveChecks.tsx'
import { type NewGuest, newGuestsOf, plannedClonesOf } from './new-guests.ts'
import { useLivePlan } from '../use-live-plan.ts'

const maxShown = 5

/** Shows the guests that a wizard would create, and its plan's checks, while the form is being filled in. */
export function NewGuestsPreview({ form, about, isPaused }: { form: RunForm; about: FormContext; isPaused: boolean }) {
  const t = useT()
  const id = useId()
  const live = useLivePlan(form, about, isPaused)
  const { plan, isOutdated } = live
  const guests = newGuestsOf(form.runbook, about, isOutdated ? null : plan?.input)
  const vmidOf = (index: number) =>
    form.runbook === 'guest-clones'
      ? isOutdated
        ? ''
        : plan && plannedClonesOf(plan)[index]?.vmid
      : about.typed['newid']
  return (
    <aside
      aria-labelledby={id}
      className="text-sm max-xl:pt-7 md:max-xl:col-start-2 xl:border-s xl:border-line xl:ps-9"
    >
      <h2 id={id} className="pb-3.5 text-xl leading-tight font-medium tracking-snug">
        {t('run:askResult')}
      </h2>
      <ul className="border-t border-line">
        {guests.slice(0, maxShown).map((guest, index) => (
          <li key={guest.name} className="grid gap-1 border-b border-line py-2.5">
            <p className="flex items-baseline gap-2 wrap-anywhere">
              <b className="text-base font-medium">
                <UntrustedText text={guest.name} max={63} />
              </b>
              <span className="text-xs text-ink-3">{sanitizeInlineName(String(vmidOf(index) ?? ''), 12)}</span>
              <span className="ms-auto flex-none tabular-nums">{guest.address}</span>
            </p>
            <Place
              guest={guest}
              count={guests.slice(0, index + 1).filter(({ node }) => node === guest.node).length}
              node={about.nodes.find(({ name }) => name === guest.node)}
            />
          </li>
        ))}
        {guests.length > maxShown && (
          <li className="border-b border-line py-2.5 text-ink-3">
            {t('run:askMoreGuests', { count: guests.length - maxShown })}
          </li>
        )}
      </ul>
      <LiveChecks live={live} isPaused={isPaused} renderChecks={(checks) => <Checks checks={checks} small />} />
    </aside>
  )
}

/** `count`: this guest and those before it on the same node. */
function Place({ guest, count, node }: { guest: NewGuest; count: number; node: NodeRow | undefined }) {
  const t = useT()
  if (!node) return null
  const on = <span className="flex-none">{t('run:askOn', { node: sanitizeInlineName(node.name, 24) })}</span>
  const { memory: used, memoryMax: max } = node
  if (guest.memory === null || used === null || !max) return <p className="text-xs text-ink-3">{on}</p>
  const added = guest.memory * count
  const left = max - used - added
  const width = (bytes: number) => ({ width: `${(bytes / max) * 100}%` })
  return (
    <p className="flex items-center gap-3 text-xs text-ink-3">
      {on}
      <span className="flex h-1 flex-1 overflow-hidden rounded-[1px] bg-line *:flex-none">
        <i className="bg-ink-2" style={width(used)} />
        <i className="bg-accent" style={width(added)} />
      </span>
      <span className={cx('min-w-32 text-end', left < 0 && 'text-warn')}>
        {t(left < 0 ? 'run:askMemoryShort' : 'run:askMemoryLeft', { size: formatSize(Math.abs(left)) })}
      </span>
    </p>
  )
}
