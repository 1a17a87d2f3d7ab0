import type { GuestNow, PveReader } from '../pve-reader.ts'
import type { Baseline, UpdateReport, Verdict } from '../reader/guest-update.ts'
import { compareWithBaseline, type Sample } from './health.ts'

export async function takeSample(guest: GuestNow, url: string | null, pve: PveReader): Promise<Sample> {
  const [health, page] = await Promise.all([
    pve.guestUpdate.health(guest),
    url === null ? null : pve.guestUpdate.pageState(guest.vmid, url).then((state) => ({ url, state })),
  ])
  return { health, page }
}

/** What a check looks at, and where a report has its baseline. */
export type Scope = {
  sample(guest: GuestNow, url: string | null, pve: PveReader): Promise<Sample>
  baselineIn(report: UpdateReport): Baseline | null
  withBaseline(baseline: Baseline, report: UpdateReport): Partial<UpdateReport>
}

export const wholeGuest: Scope = {
  sample: takeSample,
  baselineIn: ({ before }) => before,
  withBaseline: (before) => ({ before }),
}

/** Compares a sample with the baseline. The configuration is only read if an address is gone. */
export async function judgeSample(
  guest: GuestNow,
  { before, sample, hasBooted }: { before: Baseline; sample: Sample; hasBooted: boolean },
  pve: PveReader,
): Promise<Verdict> {
  const isGone = before.network?.fixed.some((address) => sample.health?.network?.addresses.includes(address) === false)
  const configured = Object.entries(isGone ? (await pve.guest.config(guest)).values : {})
    .filter(([key]) => /^(?:net|ipconfig)\d+$/.test(key))
    .flatMap(([, line]) => line.toLowerCase().match(/(?<=\bip6?=)[^,/]+/g) ?? [])
  return compareWithBaseline(before, sample, { hasBooted, configured })
}
