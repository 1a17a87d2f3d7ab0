import { writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Makes `npm pack` pack the bundle of this clone. Without a bundle, it packs the sources. */
export const packOnlyBundle = (clone: string): void =>
  writeFileSync(join(clone, '.npmignore'), '/*\n!/dist/\n/dist/*\n!/dist/steward/\n.made-of\n')
