import { type DemoInfo, type DemoTrouble, demoTroubles } from '@steward/contracts'
import { useLocation, useRouter } from '@tanstack/react-router'
import { useState } from 'react'
import { createPortal } from 'react-dom'
import { api, useSubmit } from '../api/index.ts'
import { FormError } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { newIdempotencyKey, toPlanSearch } from '../runs/index.ts'
import { Button, buttonClass, cx, Icon, Popover, popoverItemClass, StatusIcon } from '../ui/index.ts'
import { DemoBoardLink } from './DemoBoardLink.tsx'
import { scenarioLabel } from './scenario-names.ts'

const hintMs = 15_000
/** In the simulated home lab, the waiting update of paperless breaks its web service. */
const guestWithBadUpdate = 104

/** PVE reports no error for these troubles, so the visitor is taken to the guest that suffers. */
const sufferingGuests: Partial<Record<DemoTrouble, string>> = {
  'wrong-vlan': '107',
  'refuse-boot': '150',
  'flood-disk': '103',
}

/** `onDone`: given when this is shown in the More menu, which closes after a choice. */
type Props = { demo: DemoInfo; onDone?: () => void }

/** Breaks something in the simulated lab, or opens another one. */
export function DemoControls({ demo, onDone }: Props) {
  const t = useT()
  const router = useRouter()
  const [caused, setCaused] = useState<DemoTrouble | null>(null)
  const cause = useSubmit(async (trouble: DemoTrouble) => {
    await api.causeTrouble({ body: { trouble } })
    setCaused(trouble)
    setTimeout(() => setCaused((now) => (now === trouble ? null : now)), hintMs)
    onDone?.()
    const vmid = sufferingGuests[trouble]
    await (vmid ? router.navigate(paths.guest(demo.scenario, vmid)) : router.navigate(paths.overview(demo.scenario)))
  })
  const breakUpdate = useSubmit(async () => {
    const params = { cluster: demo.scenario }
    const request = { runbook: 'guest-update', input: { vmid: guestWithBadUpdate } } as const
    const { blocked, busyWith, confirm, hash, input } = await api.planRun({ params, body: request })
    const needsPlan = blocked || busyWith !== null || confirm !== null
    const run = needsPlan
      ? null
      : await api.startRun({ params, body: { ...request, input, hash, key: newIdempotencyKey() } })
    onDone?.()
    await (run
      ? router.navigate(paths.run(demo.scenario, run.id))
      : router.navigate(paths.planRun(demo.scenario, toPlanSearch(request))))
  })
  const choose = useSubmit(async (scenario: string) => {
    const { cluster } = await api.chooseScenario({ body: { scenario } })
    // Nothing of the old world may be requested again or still be shown.
    location.assign(router.buildLocation(paths.overview(cluster)).publicHref)
  })
  const isBusy = cause.busy || breakUpdate.busy
  const failures = [
    ...demoTroubles.map((trouble) => ({
      label: t(`shell:trouble-${trouble}`),
      run: () => !isBusy && cause.run(trouble),
    })),
    { label: t('shell:demoBadUpdate'), run: () => !isBusy && breakUpdate.run() },
  ]
  return (
    <>
      <aside
        data-demo
        className={cx(
          'flex flex-wrap items-center border-b border-line text-sm',
          onDone ? 'mb-1.5 gap-x-2 gap-y-4.5 px-2.5 pt-2 pb-3' : 'gap-2 px-gutter py-1.5',
        )}
        aria-label={t('shell:demo')}
      >
        <p className={cx('me-1 text-ink-2', onDone && 'basis-full')}>
          <b className="me-1 font-medium text-ink">{t('shell:demo')}</b>{' '}
          {t(demo.hasTroubles && onDone ? 'shell:demoTry' : 'shell:demoSimulated')}
        </p>
        {demo.hasTroubles && <Failures failures={failures} isInMenu={onDone !== undefined} />}
        <select
          className="h-6.5 w-40 max-w-full cursor-pointer rounded-md px-1 text-xs text-ink-2 hover:bg-hover touch:h-touch"
          aria-label={t('shell:fireDrill')}
          value={demo.hasTroubles ? '' : demo.scenario}
          disabled={choose.busy}
          onChange={({ target }) => choose.run(target.value)}
        >
          <option value="" hidden>
            {t('shell:allScenarios')}
          </option>
          {demo.scenarios.map((scenario) => (
            <option key={scenario} value={scenario}>
              {scenarioLabel(t, scenario)}
            </option>
          ))}
        </select>
        {(choose.busy || isBusy) && <StatusIcon name="busy" />}
        <FormError error={cause.error ?? breakUpdate.error ?? choose.error} />
        {demo.hasTroubles && <DemoBoardLink />}
      </aside>
      {!onDone && <DemoPassword demo={demo} />}
      {caused !== null &&
        createPortal(
          <p
            role="status"
            className="pointer-events-none fixed end-gutter top-13 z-4 max-w-[min(22rem,calc(100vw-2rem))] rounded-lg bg-ink px-3 py-1.5 text-xs text-on-ink"
          >
            {t(`shell:caused-${caused}`)}
          </p>,
          document.body,
        )}
    </>
  )
}

function Failures({ failures, isInMenu }: { failures: { label: string; run: () => void }[]; isInMenu: boolean }) {
  const t = useT()
  if (isInMenu)
    return failures.map(({ label, run }) => (
      <Button key={label} size="small" onClick={run}>
        {label}
      </Button>
    ))
  return (
    <Popover
      side="start"
      className={buttonClass({ size: 'small' })}
      trigger={
        <>
          {t('shell:demoOpen')}
          <Icon name="down" size={12} />
        </>
      }
    >
      {(close) =>
        failures.map(({ label, run }) => (
          <button
            key={label}
            type="button"
            className={popoverItemClass}
            onClick={() => {
              close()
              run()
            }}
          >
            {label}
          </button>
        ))
      }
    </Popover>
  )
}

/** A rebuild asks for root's password, which a visitor has never had to type. */
function DemoPassword({ demo }: Pick<Props, 'demo'>) {
  const t = useT()
  const isAsked = useLocation({ select: ({ pathname }) => /\/nodes\/[^/]+\/rebuild$/.test(pathname) })
  if (!isAsked) return null
  return (
    <p data-demo role="note" className="border-b border-line px-gutter py-1.5 text-sm text-ink-2">
      {t('shell:demoPassword')}{' '}
      <code className="whitespace-nowrap text-ink select-all">
        {demo.accounts.find(({ username }) => username === 'root@pam')?.password}
      </code>
    </p>
  )
}

/** In narrow windows: one line above the overview, which unfolds the controls. Other pages need the room. */
export function DemoLine({ demo }: Pick<Props, 'demo'>) {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  const isOverview = useLocation({ select: ({ pathname }) => /\/c\/[^/]+\/?$/.test(pathname) })
  if (!isOverview) return <DemoPassword demo={demo} />
  return (
    <section data-demo aria-label={t('shell:demoSimulated')}>
      <button
        type="button"
        aria-expanded={isOpen}
        className="flex min-h-touch w-full cursor-pointer items-center gap-2 border-b border-line px-gutter text-sm"
        onClick={() => setOpen(!isOpen)}
      >
        <b className="font-medium">{t('shell:demo')}</b>
        <span className="truncate text-ink-2">{t('shell:demoSimulated')}</span>
        <span className="link-action ms-auto flex-none">{t('shell:demoOpen')}</span>
      </button>
      {isOpen && <DemoControls demo={demo} onDone={() => setOpen(false)} />}
    </section>
  )
}
