import type { GuestCause, GuestDiagnosis, LocalizedText, Symptom, SymptomResult } from '@steward/contracts'
import { checkAttachments } from './attachments/index.ts'
import { checkBoot, hasBooted } from './boot.ts'
import { attachmentFactsOf, type Metrics, type SymptomFacts } from './facts.ts'
import { checkNetwork } from './network/index.ts'
import { isOwnPage } from './network/observations.ts'
import { checkPage } from './page.ts'
import { isExplanation, type Cause, type Checks, type Outcome, type Strength } from './result.ts'
import { skippedChecksOf } from './skipped.ts'
import { chartOf } from './slow/chart.ts'
import { checkSlowness } from './slow/index.ts'
import { printable, localize } from './text.ts'
import type { CheckId, Impact } from './impacts.ts'

type Placed = Cause & { symptom: Symptom; check: CheckId }
/** `follows`: an earlier symptom explains this one. `isCutShort`: checks that should have run have failed to. */
type Path = { symptom: Symptom; checks: Checks; follows?: boolean; isCutShort?: boolean }

const ranks: Record<Strength, number> = { certain: 0, likely: 0, aside: 1, setting: 2, hint: 3 }

/** A missing share or device is often why a service fails. */
const causeOrder: readonly Symptom[] = ['boot', 'network', 'attachment', 'page', 'slow']

const causesOf = ({ symptom, checks, follows }: Path): Placed[] =>
  follows ? [] : checks.flatMap(([check, { causes }]) => causes.map((found) => ({ ...found, symptom, check })))

function pathsOf(facts: SymptomFacts): Path[] {
  const { at, guest, page } = facts
  const isLive = at === undefined && guest.state === 'ok'
  const isDown = at === undefined && hasBooted(facts) === false
  const boot: Path = { symptom: 'boot', checks: at === undefined ? checkBoot(facts) : [] }
  const isCutShort = facts.insideObstacle === 'failed' || facts.insideObstacle === 'node-busy'
  const network: Path = { symptom: 'network', checks: isLive ? checkNetwork(facts) : [], follows: isDown, isCutShort }
  // A reverse proxy answers for a guest that it cannot reach.
  const isSilent = page?.status
    ? [502, 503, 504].includes(page.status) && !isOwnPage(facts)
    : ['no-route', 'timeout', 'other'].includes(page?.failure ?? 'other')
  // Within its subnet, a guest answers without a gateway.
  const isCutOff = causesOf(network).some(
    (found) =>
      isExplanation(found) &&
      (['network', 'unstable'].includes(found.impact) ||
        found.check === 'uplink' ||
        (found.check === 'gateway' && (!page?.source || page.failure === 'no-route'))),
  )
  return [
    boot,
    network,
    {
      symptom: 'page',
      checks: isLive ? checkPage(facts) : [],
      follows: page !== undefined && (isDown || (isSilent && isCutOff)),
    },
    { symptom: 'slow', checks: at !== undefined || (isLive && !isDown) ? checkSlowness(facts) : [] },
    { symptom: 'attachment', checks: isLive ? checkAttachments(attachmentFactsOf(facts)) : [], follows: isDown },
  ]
}

/** A headline only claims a symptom that was seen, or that must follow. */
function headlineOf(found: Cause, { guest, at }: SymptomFacts): LocalizedText {
  const impact: Impact =
    found.strength === 'hint'
      ? 'may-be-slow'
      : !isExplanation(found)
        ? 'other'
        : at === undefined
          ? found.impact
          : 'was-slow'
  const parts = { subject: localize(`impact.${impact}`, { name: guest.name }), title: found.title }
  return found.strength === 'likely' && impact !== 'other'
    ? localize('headline-likely', parts)
    : localize('headline', parts)
}

const toGuestCause = (found: Placed, facts: SymptomFacts): GuestCause => ({
  id: found.id,
  symptom: found.symptom,
  check: found.check,
  certainty: found.strength === 'certain' ? 'certain' : 'likely',
  explainsSymptom: isExplanation(found),
  mayBeIntended:
    ranks[found.strength] >= ranks.setting ||
    found.check === 'limits' ||
    ['card-disconnected', 'guest-stopped'].includes(found.id),
  headline: headlineOf(found, facts),
  title: found.title,
  detail: found.detail,
  evidence: found.evidence.map(printable),
  remedy: found.remedy,
  repairs: [...found.repairs],
})

/** Without these, a symptom has not been checked, whatever else is in order. */
const decisiveChecks: readonly CheckId[] = ['system', 'address', 'page', 'cpu']

/** Every link counts, because any one of them keeps a service from its files. */
const attachmentState = (checks: Checks): Outcome['state'] =>
  checks.length === 0 || checks.some(([, { state }]) => state === 'not-checked')
    ? 'not-checked'
    : checks.every(([, { state }]) => state === 'not-in-use')
      ? 'not-in-use'
      : 'ok'

function resultOf(
  { symptom, checks, follows, isCutShort }: Path,
  causes: readonly Placed[],
  isComplete: boolean,
): SymptomResult {
  const first = causes.find((found) => found.symptom === symptom)
  const broken = checks.find(([, { state }]) => state === 'failed')
  const decisive =
    symptom === 'attachment'
      ? attachmentState(checks)
      : (checks.find(([id]) => decisiveChecks.includes(id))?.[1].state ?? 'not-checked')
  const stateOf = (): SymptomResult['state'] => {
    if (first) return first.strength === 'certain' ? 'cause' : 'likely-cause'
    if (!isComplete && broken?.[0] === 'settings') return 'checking'
    if (follows || broken?.[1].causes.length) return causes.some(isExplanation) ? 'same-cause' : 'not-checked'
    if (!isComplete) return 'checking'
    if (isCutShort && !broken) return 'not-checked'
    return broken ? 'unexplained' : decisive === 'ok' || decisive === 'failed' ? 'nothing-found' : decisive
  }
  const state = stateOf()
  const failedCheck = first?.check ?? (state === 'unexplained' ? broken?.[0] : undefined)
  return {
    symptom,
    state,
    summary:
      state === 'unexplained' && broken
        ? localize('check-result', {
            label: localize(`check.${broken[0]}`),
            result: broken[1].result,
          })
        : null,
    checks: checks.map(([id, { state: own, result, note = null }]) => {
      const label = localize(`check.${id}`)
      if (own === 'not-checked' && !isComplete)
        return { id, label, note, state: 'checking', result: localize('checking') }
      return { id, label, note, result, state: own === 'failed' && id !== failedCheck ? 'affected' : own }
    }),
  }
}

/** Why a guest does not boot, has no network, does not serve its page, or is slow. `charted` may cover another span. */
export function diagnoseSymptoms(
  facts: SymptomFacts,
  { isComplete = true, charted = facts.metrics }: { isComplete?: boolean; charted?: Metrics | undefined } = {},
): Pick<GuestDiagnosis, 'causes' | 'notChecked' | 'symptoms' | 'chart'> {
  const paths = pathsOf(facts)
  const causes = paths
    .toSorted((a, b) => causeOrder.indexOf(a.symptom) - causeOrder.indexOf(b.symptom))
    .flatMap(causesOf)
    // A hint about the VM's hardware would be the headline for the seconds until the real cause is known.
    .filter(({ check }) => isComplete || check !== 'settings')
    .toSorted((a, b) => ranks[a.strength] - ranks[b.strength])
    .filter((found, index, all) => index === all.findIndex(({ title }) => title.en === found.title.en))
  const slowness = causes.find((found) => found.symptom === 'slow' && isExplanation(found))
  return {
    causes: causes.map((found) => toGuestCause(found, facts)),
    notChecked: isComplete ? skippedChecksOf(facts) : [],
    symptoms: paths.map((path) => resultOf(path, causes, isComplete)),
    chart: charted?.guest.length ? chartOf(facts, charted, slowness) : null,
  }
}
