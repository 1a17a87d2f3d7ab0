import type { Runs } from '../wiring/run-services.ts'
import type { Actor } from '../users/access/actor.ts'

const dockerHosts = [108, 112, 113]

/** Turns on applications for the guests with Docker, and confirms the web pages in their labels. */
export async function seedDemoApplications(root: Actor, { applications }: Pick<Runs, 'applications'>): Promise<void> {
  async function seed(vmid: number) {
    await applications.enable(root, vmid, true)
    await applications.refresh(root, vmid)
    for (const { name, proposedPages } of applications.list(root, String(vmid)).applications) {
      const webPage = proposedPages.find((page) => page.includes('.home.arpa'))
      if (webPage) await applications.saveSettings(root, { vmid, name }, { webPage })
    }
  }
  // A quick visitor may have stopped or removed one of them.
  await Promise.allSettled(dockerHosts.map(seed))
}
