import { bundleSimulator } from '../tools/testing/bundle-simulator.ts'

/** The simulator starts faster from a bundle, and so does each command that runs on one of its nodes. */
// oxlint-disable-next-line import/no-default-export -- Playwright calls the default export
export default async function globalSetup(): Promise<void> {
  process.env['STEWARD_TEST_SIMULATOR'] = await bundleSimulator()
}
