import { expect, test } from 'vitest'
import { chooseBrowser, type Machine } from '../e2e/choose-browser.ts'

/** A machine on which only `working` starts, and only after the installation `needs`, if one is named. */
function machineWith({ working, needs, ...facts }: Partial<Machine> & { working?: string | null; needs?: string }) {
  const installations: string[] = []
  const machine: Machine = {
    givenPath: undefined,
    isRoot: false,
    isDebian: true,
    installedBrowsers: () => [
      '/snap/chromium',
      '/bin/chrome',
      ...(installations.includes('apt') ? ['/bin/chromium'] : []),
    ],
    startError: async (path) =>
      path === working && (!needs || installations.includes(needs)) ? null : 'libnss3.so is missing',
    installWithApt: () => void installations.push('apt'),
    download: ({ withLibraries }) => void installations.push(withLibraries ? 'libraries' : 'download'),
    ...facts,
  }
  return { machine, installations }
}

test.each([
  ['CHROMIUM_PATH is used if it starts', { givenPath: '/opt/own', working: '/opt/own' }, []],
  ['a browser that does not start is passed over', { working: '/bin/chrome' }, []],
  ['an earlier download is used again', { working: null, isRoot: true }, []],
  ['root on Debian installs the package', { working: '/bin/chromium', isRoot: true }, ['apt']],
  ['other users only download', { working: null, needs: 'download' }, ['download']],
  [
    'root elsewhere adds the libraries that the download lacks',
    { working: null, needs: 'libraries', isRoot: true, isDebian: false },
    ['download', 'libraries'],
  ],
])('%s', async (_, facts, expected) => {
  const { machine, installations } = machineWith(facts)
  expect(await chooseBrowser(machine)).toBe(facts.working)
  expect(installations).toEqual(expected)
})

test('a user who would need a password gets the reason and the command instead', async () => {
  const { machine, installations } = machineWith({ working: null, needs: 'libraries' })
  await expect(chooseBrowser(machine)).rejects.toThrow(/Chromium: libnss3.so is missing.*sudo apt-get install/s)
  expect(installations).toEqual(['download'])
})

test('a CHROMIUM_PATH that does not start is an error, although another browser would', async () => {
  const { machine, installations } = machineWith({ givenPath: '/opt/own', working: '/bin/chrome' })
  await expect(chooseBrowser(machine)).rejects.toThrow('CHROMIUM_PATH is /opt/own, which does not start: libnss3.so')
  expect(installations).toEqual([])
})
