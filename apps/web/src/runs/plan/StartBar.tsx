import type { RunPlan } from '@steward/contracts'
import { Link, useLocation } from '@tanstack/react-router'
import { lazy, type ReactNode, Suspense, useState } from 'react'
import { serverNow, useSession, signInHere } from '../../api/index.ts'
import { FormError, useCluster } from '../../cluster/index.ts'
import { formatMoment } from '../../format/index.ts'
import { type T, useSpeech } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, TextField } from '../../ui/index.ts'
import { sayRun } from '../say-run.ts'
import { checkTimes, type Times } from './check-times.ts'
import { nextNight } from './next-night.ts'
import { noRoot, RootFields, type RootGiven, toRoot } from './RootFields.tsx'
import type { PlanView } from './use-plan.ts'

const LaterFields = lazy(() => import('./ScheduleFields.tsx').then((module) => ({ default: module.LaterFields })))

/** `mayWait`: whether the run can be scheduled for later. */
type Props = {
  plan: RunPlan
  view: PlanView
  mayWait?: boolean
  /** The button's text, where the plan's title does not say what happens. */
  label?: string
  /** The id of its form, so that Enter in a field outside starts it too. */
  formId?: string
  /** The caller has chosen this time for the start, and names it in `label`. */
  startAt?: { from: number; until: number } | undefined
  /** In a dialog the buttons have its whole width. */
  stacked?: boolean
  children?: ReactNode
}

/** The confirmation to type, and one button that is named after the action. */
export function StartBar({ plan, view, mayWait = false, label, formId, startAt, stacked = false, children }: Props) {
  const { t, locale } = useSpeech()
  const [typed, setTyped] = useState('')
  const [root, setRoot] = useState<RootGiven>(noRoot)
  const [later, setLater] = useState<Times | null>(null)
  const { planned, problem } = later ? checkTimes(later, serverNow()) : {}
  const from = useLocation({ select: ({ href }) => href })
  const frozen = useCluster().clusterStatus?.freeze ?? null
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const { mayOverride } = plan
  const isOverridden = plan.checks.some(({ overridden }) => overridden)
  const off =
    whyNot(plan, { typed, root, frozen: frozen !== null, signedIn }, t) ?? (problem ? t(`run:${problem}`) : null)
  return (
    <form
      id={formId}
      className="grid max-w-160 gap-3"
      onSubmit={(event) => {
        event.preventDefault()
        if (off !== null || view.busy) return
        view.start({
          ...(plan.confirm === null ? {} : { confirm: typed.trim() }),
          ...(plan.needsRoot ? { root: toRoot(root) } : {}),
          ...(startAt && { planned: startAt }),
          ...(planned ? { planned } : {}),
        })
        setRoot(noRoot)
      }}
    >
      {plan.confirm !== null && !plan.blocked && (
        <div className="max-w-88">
          {plan.declares !== null && <p className="pb-2 font-medium">{sayRun(t, plan.declares)}</p>}
          {isOverridden && <p className="pb-2 font-medium">{t('run:overrideNote')}</p>}
          <TextField
            label={t('run:confirm', { text: quoted(plan.confirm) })}
            value={typed}
            mono
            spellCheck={false}
            onChange={({ target }) => setTyped(target.value)}
          />
        </div>
      )}
      {plan.needsRoot && !plan.blocked && <RootFields given={root} onChange={setRoot} />}
      {later && (
        <Suspense fallback={null}>
          <LaterFields times={later} onChange={setLater} />
        </Suspense>
      )}
      {view.nothingStarted ? (
        <p className="text-sm text-ink-2">{t('run:startBack')}</p>
      ) : (
        <FormError error={view.startError} />
      )}
      <div className={stacked ? 'grid gap-2 *:[span]:grid' : 'flex flex-wrap items-center gap-2'}>
        <Button type="submit" variant="primary" wrap busy={view.busy} off={off}>
          {planned ? t('run:laterGo', { time: formatMoment(planned.from, locale) }) : (label ?? sayRun(t, plan.title))}
        </Button>
        {mayOverride && <Button onClick={() => view.override(mayOverride)}>{t('run:override')}</Button>}
        {mayWait && !plan.blocked && !isOverridden && (
          <Button
            icon={later ? 'play' : 'clock'}
            off={needsPresence(plan) ? t(plan.declares === null ? 'run:laterOff' : 'run:laterDeclares') : null}
            onClick={() => setLater(later ? null : nextNight(serverNow()))}
          >
            {t(later ? 'run:laterNot' : 'run:later')}
          </Button>
        )}
        {children}
        {!signedIn && (
          <Link {...paths.signIn({ from })} onClick={signInHere} className="link text-sm">
            {t('run:signIn')}
          </Link>
        )}
      </div>
    </form>
  )
}

/**
 * Whether a plan needs the user present, for manual steps or declarations, and so cannot be scheduled. The server
 * applies the same rule.
 */
const needsPresence = ({ steps, declares }: RunPlan): boolean =>
  declares !== null || steps.some(({ act }) => act.kind === 'person' || (act.kind === 'shell' && act.by === 'hand'))

/** Quotes a multi-word phrase, which would otherwise blend into the surrounding sentence. */
const quoted = (text: string) => (text.includes(' ') ? `“${text}”` : text)

type Now = { typed: string; root: RootGiven; frozen: boolean; signedIn: boolean }

/** A short reason why the run cannot start. The details are above. */
function whyNot(plan: RunPlan, { typed, root, frozen, signedIn }: Now, t: T): string | null {
  if (!signedIn) return t('run:signInOff')
  if (frozen) return t('run:frozenOff')
  if (plan.checks.some(({ level }) => level === 'block')) return t('run:blockedOff')
  if (plan.missing.length > 0 && plan.blocked) return t('run:missingOff')
  if (plan.blocked) return t('run:blockedOff')
  if (plan.busyWith !== null) return t('run:busy')
  if (plan.confirm !== null && typed.trim() !== plan.confirm) return t('run:confirmOff', { text: quoted(plan.confirm) })
  if (plan.needsRoot && root.password === '') return t('run:rootOff')
  return null
}
