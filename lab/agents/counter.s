# The guest of docs/recipes/virtual-machine.md: a boot sector that counts on its serial port.
        .code16
        cli
        xor %ax, %ax
        mov %ax, %ds
        # A visit to the protected mode lets ES reach all memory.
        lgdt table
        mov %cr0, %eax
        inc %ax
        mov %eax, %cr0
        mov $8, %bx
        mov %bx, %es
        dec %ax
        mov %eax, %cr0
        # 24 MiB that are not zero give a migration something to copy.
        mov $0x100000, %edi
        mov $0x600000, %ecx
        cld
        addr32 rep stosl
        xor %ebx, %ebx
        mov $0x3f8, %dx
        sti
line:   hlt                     # until the timer's next tick, 18 times per second
        inc %ebx
        mov $8, %cx
digit:  rol $4, %ebx
        mov %bl, %al
        and $15, %al
        add $'0', %al
        cmp $'9', %al
        jbe print
        add $'a' - '9' - 1, %al
print:  out %al, %dx
        loop digit
        mov $'\n', %al
        out %al, %dx
        jmp line
        # The table's first entry is unused, so it holds the table's limit and address.
table:  .word 15, table, 0, 0
        .quad 0x00cf92000000ffff
        .org 510
        .word 0xaa55
