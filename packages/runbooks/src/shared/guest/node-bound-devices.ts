import type { RunCheck } from '@steward/contracts'
import { isHostPath, isPveTrue, parseDisks, parseProperty, type ConfigValues } from '@steward/pve-format'
import { warn } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'

/**
 * The directories and devices of a node that a configuration uses. No backup contains them, and PVE's API cannot show
 * whether another node has them. Mapped devices are left out: they have the same name on every node.
 */
export function nodeBoundDevicesIn(config: ConfigValues): string[] {
  const paths = parseDisks(config).flatMap(({ volume, options }) =>
    isHostPath({ volume }) && !isPveTrue(options['shared']) ? [volume] : [],
  )
  const devices = Object.entries(config).flatMap(([key, line]) => {
    if (!/^(?:dev|hostpci|usb)\d+$/.test(key)) return []
    const { first, options } = parseProperty(line)
    const device = options['path'] ?? options['host'] ?? first
    return device && device !== 'spice' ? [device] : []
  })
  return [...paths, ...devices]
}

export const nodeBoundDeviceChecks = (parts: readonly string[], target: string): RunCheck[] =>
  parts.length === 0 ? [] : [warn('node-parts', say('restore.node-parts', { parts: parts.join(', '), target }))]

/** Adds an explanation to a start step, because PVE gives no reason when a container cannot mount a directory. */
export const withNodeBoundDevices = (start: Step, parts: readonly string[], target: string): Step => ({
  ...start,
  explainFailure: (end, log) =>
    parts.length > 0 && /startup for container|QEMU exited/.test(end.words)
      ? say('restore.node-parts-failed', { parts: parts.join(', '), target })
      : (start.explainFailure?.(end, log) ?? null),
})
