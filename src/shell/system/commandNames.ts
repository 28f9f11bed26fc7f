/** The keywords, builtins and utilities that send a line to the shell instead of etcdctl. Available before the shell is loaded. */

const KEYWORDS = 'if for while until case select function { } ( ) [[ ! time coproc then elif else fi do done esac in';
const BUILTINS =
  ': . [ alias builtin cd command declare dirs eval exec getopts hash let local exit mapfile popd printf pushd pwd read readarray readonly return set shift shopt source test trap type typeset unalias wait jobs kill break continue';
/** Excludes what the console runs itself: echo, true, false, sleep, curl, and etcdctl's `help`. */
const PROGRAMS =
  'cat less more ls ll mkdir rmdir touch rm cp mv ln chmod chown chgrp readlink head tail wc stat grep fgrep egrep rg sed awk sort uniq comm cut paste tr rev nl fold expand unexpand strings split column join tee find basename dirname tree du env printenv history xargs bash sh jq base64 diff date timeout seq expr md5sum sha1sum sha256sum file which tac hostname whoami od gzip gunzip zcat clear dd xxd hexdump hd yes truncate fallocate mktemp bc id su man nice nohup stdbuf setsid uuidgen openssl shuf uname nproc cmp flock trap fg bg disown';

export const SHELL_PROGRAMS: readonly string[] = PROGRAMS.split(' ');
export const SHELL_BUILTINS: readonly string[] = BUILTINS.split(' ');
const SHELL_NAMES: ReadonlySet<string> = new Set([...KEYWORDS.split(' '), ...SHELL_BUILTINS, ...SHELL_PROGRAMS]);

/** Also true for a path under /bin or /usr/bin, and for a relative path to a script. */
export function isShellName(name: string): boolean {
  return SHELL_NAMES.has(name.replace(/^(?:\/usr)?\/bin\//, '')) || /^\.\.?\//.test(name);
}
