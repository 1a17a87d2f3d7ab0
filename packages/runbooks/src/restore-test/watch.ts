import type { TranslatableMessage } from '@steward/contracts'
import type { ProcessNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { isOutputKnown, output } from '../text.ts'
import { isStartable } from './readings.ts'
import { copyMark, whyStopped, type Test } from './test-context.ts'

/** `agent`, `services:NAMES`, or why nothing was seen. */
const evidence = output('watch', 'evidence')

/** Without a network, a system may wait for minutes before it goes on booting. */
const bootSec = 300
/** How long a VM without an agent boots before its screen is saved. */
const screenshotAfterSec = 60
/** A process must run this long to count as a service. */
const steadySec = 10
/** After a restart, a node answers before it has begun `startall`, the task that explains a stopped copy. */
const causeShowsSec = 15

export const watchStep = (test: Test): Step => ({
  id: 'watch',
  act: null,
  ...(test.original.kind === 'lxc' ? watchContainer(test) : watchVm(test)),
  abortReason: stopReason(test),
  waitSec: bootSec,
  optional: true,
  undo: 'nothing-to-undo',
})

function stopReason(test: Test): NonNullable<Step['abortReason']> {
  let stoppedAt: number | null = null
  return async (pve) => {
    stoppedAt = (await test.findCopy(pve))?.status === 'running' ? null : (stoppedAt ?? pve.now())
    return stoppedAt !== null && pve.now() - stoppedAt >= causeShowsSec ? whyStopped(test, pve) : null
  }
}

type Watch = Pick<Step, 'title' | 'verify' | 'outputs'>

function watchVm(test: Test): Watch {
  const { hasAgent } = test.plan
  const answers = async (pve: PveReader) => hasAgent && (await pve.guest.agentRuns(test.location())) !== null
  let hasAnswered = false
  return {
    title: say(hasAgent ? 'restore-test.step-agent' : 'restore-test.step-screenshot'),
    async verify(pve) {
      hasAnswered = await answers(pve)
      if (hasAgent) return hasAnswered ? null : say('restore-test.agent-silent')
      return ((await test.findCopy(pve))?.uptime ?? 0) >= screenshotAfterSec ? null : say('restore-test.booting')
    },
    outputs: {
      async evidence(pve) {
        if (hasAnswered) return 'agent'
        return (await pve.restoreTest.saveScreenshot(test.location(), test.known(copyMark))) ? 'screenshot' : 'none'
      },
    },
  }
}

/** Processes that every booting or broken system has, so they prove nothing. Linux cuts names at 15 characters. */
const systemProcess =
  /^(?:init|systemd.*|\(.*\)|dbus.*|a?getty|login|sulogin|(?:a|ba|da|z)?sh|busybox|sleep|ifup.*|.*wait-online.*|dhclient|dhcpcd|udhcpc6?|networking|open-?rc.*|rc|cloud-init|mount.*|lxc-attach|runsv.*|s6-.*)$/

/** Stock templates run these even if the application does not start. `master` to `tlsmgr` are Postfix. */
const stockService =
  /^(?:crond?|anacron|atd|sshd.*|dropbear|master|qmgr|pickup|tlsmgr|postfix.*|exim4?|r?syslog.*|klogd|chronyd|ntpd|rpcbind|polkitd|unattended-upgr|networkd-dispat|NetworkManager|accounts-daemon)$/

/** The names of the services among the processes that were seen both times. */
export function steadyServices(before: readonly ProcessNow[], now: readonly ProcessNow[]): string[] {
  const steady = now.filter(
    ({ pid, name }) => pid !== 1 && before.some((process) => process.pid === pid && process.name === name),
  )
  return [
    ...new Set(steady.map(({ name }) => name).filter((name) => !systemProcess.test(name) && !stockService.test(name))),
  ].toSorted()
}

function watchContainer(test: Test): Watch {
  let last: { at: number; processes: readonly ProcessNow[] } | null = null
  let services: string[] = []
  let refusals = 0
  return {
    title: say('restore-test.step-services'),
    async verify(pve) {
      // Each look opens a console, which is a task in PVE.
      if (!last || pve.now() - last.at >= steadySec) {
        const processes = await pve.restoreTest.processes(test.location())
        refusals = processes === null ? refusals + 1 : 0
        services = steadyServices(last?.processes ?? [], processes ?? [])
        last = { at: pve.now(), processes: processes ?? [] }
      }
      const isRunning = async () => (await test.findCopy(pve))?.status === 'running'
      return services.length > 0 || (refusals >= 3 && (await isRunning())) ? null : say('restore-test.no-services')
    },
    outputs: {
      evidence: async () =>
        services.length > 0
          ? `services:${services.slice(0, 8).join(', ')}`
          : refusals > 0
            ? 'no-console'
            : 'no-services',
    },
  }
}

/** The run's page and lists show the remark of the last step as the result. */
export const resultStep = (test: Test): Step => ({
  id: 'result',
  title: say('restore-test.step-result'),
  act: null,
  always: true,
  verify: async () => null,
  remark: async () => resultOf(test),
  undo: 'nothing-to-undo',
})

function resultOf({ plan, known }: Test): TranslatableMessage | null {
  if (!isStartable(plan)) {
    if (!isOutputKnown(known, output('read-back', 'digest'))) return null
    return plan.isTemplate
      ? say('restore-test.result-template')
      : say('restore-test.result-not-started', { names: plan.irremovable.join(', ') })
  }
  if (!isOutputKnown(known, evidence)) return null
  const seen = known(evidence)
  if (seen === 'agent') return say('restore-test.result-agent')
  if (seen.startsWith('services:'))
    return say('restore-test.result-services', { names: seen.slice('services:'.length) })
  if (seen === 'no-console' || seen === 'no-services') return say(`restore-test.result-${seen}`)
  return say(plan.hasAgent ? 'restore-test.result-agent-silent' : 'restore-test.result-no-agent')
}
