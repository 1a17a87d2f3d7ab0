import { expect, test } from 'vitest'
import { shellWord } from './shell-words.ts'

test('names are quoted for the shell', () => {
  expect(shellWord('a@pve')).toBe('a@pve')
  expect(shellWord("x'; rm -rf /@pve")).toBe("'x'\\''; rm -rf /@pve'")
  expect(shellWord('$(id)@pve')).toBe("'$(id)@pve'")
})

test.each(' \t\n;&|<>()$`\\"*?[]{}~#!'.split(''))('a word with %j is quoted', (character) => {
  expect(shellWord(`a${character}b`)).toBe(`'a${character}b'`)
})

test('an empty word and every apostrophe survive quoting', () => {
  expect(shellWord('')).toBe("''")
  expect(shellWord("a'b'c")).toBe("'a'\\''b'\\''c'")
})
