import { forecastUsage, type SpaceProposal, type SpaceReport } from '@steward/contracts'
import { useId, useState } from 'react'
import { useClusterId, useFindingsBySubject } from '../../cluster/index.ts'
import { formatPercent, formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch, translateRunMessage } from '../../runs/index.ts'
import { Button, ButtonLink, cx, FormBar, Meter } from '../../ui/index.ts'

/** Without `storage`, the node's root disk. */
export type SpacePlace = { node: string; storage?: string }
type Props = { place: SpacePlace; report: SpaceReport }

const columns =
  'grid grid-cols-[1.125rem_minmax(0,1fr)_auto] gap-x-3 sm:grid-cols-[1.125rem_minmax(0,1fr)_5.5rem_minmax(0,1fr)]'

export function Proposals({ place, report }: Props) {
  const t = useT()
  const [ticks, setTicks] = useState<Readonly<Record<string, boolean>>>({})
  const chosen = report.proposals.filter(({ id, isPreselected }) => ticks[id] ?? isPreselected)
  if (report.proposals.length === 0)
    return <p className="border-t border-line py-2 text-sm text-ink-2">{t('space:none')}</p>
  return (
    <>
      <div
        className={cx(columns, 'pointer-events-none -mt-8 h-8 items-center text-xs text-ink-3 max-sm:hidden')}
        aria-hidden
      >
        <span className="col-start-3 text-end">{t('space:frees')}</span>
        <span className="ps-4">{t('space:loses')}</span>
      </div>
      {report.proposals.map((proposal) => (
        <ProposalRow
          key={proposal.id}
          proposal={proposal}
          isTicked={chosen.includes(proposal)}
          onTick={(isTicked) => setTicks({ ...ticks, [proposal.id]: isTicked })}
        />
      ))}
      <Selection place={place} report={report} chosen={chosen} />
      <p className="text-xs text-ink-3">{t('space:nothingYet')}</p>
    </>
  )
}

type RowProps = { proposal: SpaceProposal; isTicked: boolean; onTick: (isTicked: boolean) => void }

function ProposalRow({
  proposal: { title, detail, gain, addsCapacity, loss, lossDetail, isOnlyCopy },
  isTicked,
  onTick,
}: RowProps) {
  const t = useT()
  const id = useId()
  return (
    <label className={cx(columns, 'cursor-pointer gap-y-0.5 border-t border-line py-2.5 text-sm wrap-anywhere')}>
      <input
        type="checkbox"
        className="mt-px size-4.5 scroll-mb-40 accent-accent"
        checked={isTicked}
        onChange={({ target }) => onTick(target.checked)}
        aria-labelledby={`${id}title`}
        aria-describedby={`${id}gain ${id}loss`}
      />
      <span id={`${id}title`}>
        <b className="font-medium">{translateRunMessage(t, title)}</b>{' '}
        <span className="block text-xs text-ink-3">{translateRunMessage(t, detail)}</span>
      </span>
      <span
        id={`${id}gain`}
        className={cx('text-end whitespace-nowrap tabular-nums', gain ? 'font-medium' : 'text-ink-3')}
      >
        {gain === null ? t('space:unknown') : gain === 0 && addsCapacity ? '–' : formatSize(gain)}
      </span>
      <span id={`${id}loss`} className="text-ink-2 max-sm:col-span-2 max-sm:col-start-2 max-sm:text-xs sm:ps-4">
        <span className="sm:sr-only">{t('space:losesLabel')} </span>
        {translateRunMessage(t, loss)}
        {isOnlyCopy && <span className="text-warn">{t('space:onlyCopy')}</span>}{' '}
        <span className="block text-xs text-ink-3">{translateRunMessage(t, lossDetail)}</span>
      </span>
    </label>
  )
}

function Selection({ place, report, chosen }: Props & { chosen: readonly SpaceProposal[] }) {
  const t = useT()
  const cluster = useClusterId()
  const sumId = useId()
  const { gain, share, isExact } = forecastUsage(report, chosen)
  const meter = useFindingsBySubject().meter(place.storage === undefined ? 'root' : 'storage', share)
  const input = { ...place, proposals: chosen.map(({ id }) => id) }
  return (
    <FormBar>
      <div className="me-4 min-w-0 flex-1 max-sm:me-1">
        <output id={sumId} className="flex flex-wrap justify-between gap-x-3 text-sm">
          <b className="font-medium">
            {gain > 0
              ? t(isExact ? 'space:sum' : 'space:sumAtLeast', { size: formatSize(gain) })
              : t('space:selected', { number: chosen.length })}
          </b>{' '}
          <span className="whitespace-nowrap text-ink-3 tabular-nums">
            {formatPercent(forecastUsage(report, []).share)}
            {(gain > 0 || !isExact) && <span className="text-accent"> → {gain > 0 ? formatPercent(share) : '?'}</span>}
          </span>
        </output>
        <Meter {...meter} label={t('space:afterwards')} />
      </div>
      {chosen.length === 0 ? (
        <Button off={t('space:selected', { number: 0 })} offBy={sumId}>
          {t('space:showPlan')}
        </Button>
      ) : (
        <ButtonLink variant="primary" {...paths.planRun(cluster, toPlanSearch({ runbook: 'free-space', input }))}>
          {t('space:showPlan')}
        </ButtonLink>
      )}
    </FormBar>
  )
}
