import { reportOutput, type NodeReport } from './report.ts'

/** A network interface as the kernel has it. `speedMbit` is only reported since PVE 9.2.7. */
export type NodeLink = { name: string; hasCarrier: boolean; master: string | null; speedMbit: number | null }

/** The state of a node's network. The last two are null if the report has no iptables. */
export type NetworkReport = {
  links: readonly NodeLink[]
  /** Docker has made DROP the policy for forwarded packets, and no rule lets those of PVE's bridges through. */
  dockerDropsForwarding: boolean | null
  hasNat: boolean | null
}

export function parseNetworkReport(report: Pick<NodeReport, 'outputs'>): NetworkReport | null {
  const addresses = reportOutput(report, 'ip -details -statistics address')
  if (addresses === null) return null
  const links = [...addresses.matchAll(/^\d+: ([^:@\s]+)(?:@[^:\s]+)?: <([^>\n]*)>(.*)$/gm)].map(
    ([, name = '', flags = '', rest = '']): NodeLink => ({
      name,
      hasCarrier: flags.split(',').includes('LOWER_UP'),
      master: / master (\S+)/.exec(rest)?.[1] ?? null,
      speedMbit: Number(/Speed: (\d+)Mb/.exec(report.outputs[`ethtool ${name}`] ?? '')?.[1]) || null,
    }),
  )
  // The report aligns the rules in columns.
  const rules = reportOutput(report, 'iptables-save')?.replaceAll(/ +/g, ' ')
  if (rules === undefined) return { links, dockerDropsForwarding: null, hasNat: null }
  const hasException = /-A (?:DOCKER-USER|FORWARD) (?:-[io] vmbr.*|-m physdev .*)?-j ACCEPT/.test(rules)
  return {
    links,
    dockerDropsForwarding:
      links.some(({ name }) => name === 'docker0') && /^:FORWARD DROP/m.test(rules) && !hasException,
    hasNat: rules.split('\n').some((line) => /-j (?:MASQUERADE|SNAT)/.test(line) && !/docker0|br-/.test(line)),
  }
}
