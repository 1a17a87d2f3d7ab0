import { shellFiles } from './shell-files.ts'

export const joinShellSources = (name: keyof typeof shellFiles, without?: RegExp): string =>
  shellFiles[name].flatMap(([file, text]) => (without?.test(file) ? [] : text)).join('')
