import { type RunPlan, uncheckedRequest } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { type ReactNode, useState } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, CodeLines, FoldedSection } from '../../ui/index.ts'
import { toPlanSearch } from '../run-request.ts'
import { formatPlannedText, translateRunMessage } from '../run-strings.ts'
import { StepCall } from '../StepCall.tsx'
import { Checks } from './Checks.tsx'
import { groupChecks, isPassed } from './group-checks.ts'
import { PlanComparison } from './BeforeAndAfter.tsx'

const storageKey = 'steward.plan-details'
const maxCommandLength = 44

function wasOpened(): boolean {
  try {
    return localStorage.getItem(storageKey) === 'true'
  } catch {
    return false
  }
}

function remember(isOpen: boolean): void {
  try {
    localStorage.setItem(storageKey, String(isOpen))
  } catch {
    // Without storage, the next plan starts folded.
  }
}

type Props = {
  plan: RunPlan | null
  open?: boolean
  /** The rare fields of a dialog, which also has its table of before and after here. */
  fields?: ReactNode
  /** On the plan's page, in place of the commands. */
  steps?: ReactNode
  onOverride?: (keys: string[]) => void
}

/** The one fold of a plan: passed checks, steps, commands and the override. It stays open for those who open it. */
export function PlanDetails({ plan, open = false, fields, steps, onOverride }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const [isOpen, setOpen] = useState(() => open || wasOpened())
  const say = (key: string, count = 0) => translateRunMessage(t, { key: `plan.${key}`, params: { count } })
  const passed = plan?.checks.filter(isPassed) ?? []
  const acts = plan?.steps.map(({ act }) => act) ?? []
  const commands = acts.flatMap((act) =>
    act.kind === 'pve' && act.shell !== null ? [formatPlannedText(t, act.shell)] : [],
  )
  const others = acts.filter((act) => act.kind !== 'look' && (act.kind !== 'pve' || act.shell === null))
  const [command = ''] = acts.length === 1 ? commands : []
  const keys = plan?.mayOverride
  const counts = [
    passed.length > 0 && say('passed', groupChecks(passed).length),
    acts.length > 0 && say('steps', acts.length),
    keys && say('override'),
  ]
  const small =
    !isOpen && command !== '' && command.length <= maxCommandLength ? command : counts.filter(Boolean).join(' · ')
  return (
    <FoldedSection
      label={say('details')}
      small={small}
      open={isOpen}
      onToggle={(next) => {
        setOpen(next)
        remember(next)
      }}
    >
      <div className="grid grid-cols-1 gap-3">
        {fields}
        {fields && plan && <PlanComparison plan={plan} />}
        {passed.length > 0 && <Checks checks={passed} small />}
        {keys && onOverride && (
          <p>
            <Button onClick={() => onOverride(keys)}>{t('run:override')}</Button>
          </p>
        )}
        {steps ??
          (plan && (
            <div>
              {commands.length > 0 && <CodeLines commands={commands} />}
              {others.map((act) => (
                <StepCall key={JSON.stringify(act)} act={act} />
              ))}
              {/* The plan's own input has a reference in place of a password. */}
              <Link
                {...paths.planRun(cluster, toPlanSearch(uncheckedRequest(plan)))}
                className="link-action tap mt-2 inline-block"
              >
                {t('run:fullPlan')}
              </Link>
            </div>
          ))}
      </div>
    </FoldedSection>
  )
}
