import type { ApplicationRecords } from '@steward/runbooks'
import type { Cluster } from '../../clusters/cluster.ts'
import type { UpdateRecords } from './records.ts'
import { isOwnAddress, pageStateOf } from './web-page.ts'

/** The records of applications as a run uses them. It only learns of the web pages that it may request. */
export function applicationRecords(cluster: Cluster, records: UpdateRecords): ApplicationRecords {
  async function stored(vmid: number) {
    const host = records.host(cluster, vmid)
    const choices = host?.choices.map((choice) => (choice.isTrusted ? choice : { ...choice, webPage: null })) ?? []
    return host && { ...host, choices }
  }
  return {
    stored,
    async saveListing(vmid, found) {
      if (records.host(cluster, vmid)) await records.saveHost(cluster, vmid, found)
    },
    async pageState(vmid, name) {
      const url = (await stored(vmid))?.choices.find((choice) => choice.name === name)?.webPage
      return url
        ? pageStateOf(await cluster.statusOfPage(url), isOwnAddress(cluster, String(vmid), url))
        : 'unreachable'
    },
  }
}
